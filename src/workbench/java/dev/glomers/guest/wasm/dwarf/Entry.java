package dev.glomers.guest.wasm.dwarf;

import dev.glomers.guest.wasm.binary.ByteInput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A debugging information entry in the section {@code .debug_info}, such as a compilation unit or
 * an inlined call.
 *
 * @param attributes the numeric values by attribute. A text is an offset in {@code .debug_str}.
 */
record Entry(int tag, Map<Integer, Long> attributes) {
  private static final int PADDING_TAG = 0;

  /** The layout that the entries with one code share: pairs of an attribute and its form. */
  record Abbreviation(int tag, List<int[]> attributesAndForms) {}

  /** Reads a table in the section {@code .debug_abbrev}, and returns its layouts by code. */
  static Map<Integer, Abbreviation> readAbbreviations(ByteInput in) {
    Map<Integer, Abbreviation> table = new HashMap<>();
    table.put(0, new Abbreviation(PADDING_TAG, List.of())); // It ends a list of children.
    while (!in.skipIfNext(0)) {
      int code = in.readUnsigned();
      Abbreviation layout = new Abbreviation(in.readUnsigned(), new ArrayList<>());
      in.readByte(); // Whether children follow
      while (!in.skipIfNext(0, 0)) {
        layout.attributesAndForms().add(new int[] {in.readUnsigned(), in.readUnsigned()});
      }
      table.put(code, layout);
    }
    return table;
  }

  /**
   * Reads the next entry.
   *
   * @throws IllegalArgumentException if the entry is not one of version 4
   */
  static Entry read(ByteInput in, Map<Integer, Abbreviation> abbreviations) {
    Abbreviation layout = abbreviations.get(in.readUnsigned());
    if (layout == null) {
      throw new IllegalArgumentException("unknown abbreviation");
    }
    Map<Integer, Long> attributes = new HashMap<>();
    layout.attributesAndForms().forEach(pair -> attributes.put(pair[0], readValue(in, pair[1])));
    return new Entry(layout.tag(), attributes);
  }

  /** Reads a value in a form of section 7.5.4. Blocks and inline texts are merely skipped. */
  private static long readValue(ByteInput in, int form) {
    return switch (form) {
      case 0x0b, 0x0c, 0x11 -> in.readFixed(1); // data1, flag, ref1
      case 0x05, 0x12 -> in.readFixed(2); // data2, ref2
      case 0x01, 0x06, 0x0e, 0x10, 0x13, 0x17 -> in.readFixed(4); // addr, data4, and offsets
      case 0x07, 0x14, 0x20 -> in.readFixed(8); // data8, ref8, ref_sig8
      case 0x0d -> in.readSigned(); // sdata
      case 0x0f, 0x15 -> in.readUnsigned(); // udata, ref_udata
      case 0x19 -> 1; // flag_present
      case 0x08 -> in.readTerminatedText().length(); // string
      case 0x09, 0x18 -> in.readBytes(in.readUnsigned()).length; // block, exprloc
      case 0x0a -> in.readBytes(in.readByte()).length; // block1
      case 0x03 -> in.readBytes((int) in.readFixed(2)).length; // block2
      case 0x04 -> in.readBytes((int) in.readFixed(4)).length; // block4
      default -> throw new IllegalArgumentException("unknown form " + form);
    };
  }

  boolean has(int attribute) {
    return attributes.containsKey(attribute);
  }

  /** Returns the value of an attribute, or 0 if the entry lacks it. */
  long get(int attribute) {
    return attributes.getOrDefault(attribute, 0L);
  }
}
