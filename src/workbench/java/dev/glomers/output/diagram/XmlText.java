package dev.glomers.output.diagram;

/** Makes whatever a node wrote safe to show as text in an XML or HTML document. */
public final class XmlText {
  private XmlText() {}

  /** Escapes any text for the content of an element. */
  public static String escape(String text) {
    return printable(text).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }

  /**
   * Replaces each character that XML forbids, or that is invisible or reorders the text around it,
   * with its JSON escape. A tab becomes a space.
   */
  static String printable(String text) {
    StringBuilder printable = new StringBuilder();
    for (int codePoint : text.replace('\t', ' ').codePoints().toArray()) {
      for (char unit : Character.toChars(codePoint)) {
        if (isPrintable(codePoint)) {
          printable.append(unit);
        } else {
          printable.append("\\u%04x".formatted((int) unit));
        }
      }
    }
    return printable.toString();
  }

  private static boolean isPrintable(int codePoint) {
    return switch (Character.getType(codePoint)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          false;
      default -> codePoint != 0xfffe && codePoint != 0xffff;
    };
  }
}
