package dev.glomers.output.diagram;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.Explanation.CitedLine;
import dev.glomers.explanation.Explanation.Headline;
import dev.glomers.explanation.Explanation.Wait;
import dev.glomers.explanation.Row;
import dev.glomers.explanation.fact.Fact;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.output.diagram.SequenceDiagram.Size;
import dev.glomers.workload.evidence.SourceLine;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class SequenceDiagramTest {
  private static final SourceLine LINE = new SourceLine("/home/me/node/main.go", 38);

  private static final List<Row> ROWS =
      List.of(
          message("c10", "n1", "send key=0", ""),
          new Row.FaultEdge(
              new Transcript.FaultEvent(0, "partition", true, "partition begins", Map.of())),
          message("n1", "n0", "gossip", "DROPPED"),
          new Row.FaultEdge(
              new Transcript.FaultEvent(0, "partition", false, "partition ends", Map.of())),
          new Row.NodeEvent(0, List.of("n0"), "killed"),
          message("n1", "lin-kv", "cas key=0", ""),
          new Row.NodeEvent(0, List.of("n0"), "started"),
          message("n1", "n1", "tick", ""),
          message("c9", "n0", "poll", "NO REPLY"));

  @ParameterizedTest
  @EnumSource
  void everyPartOfTheExplanationIsWritten(Size size) throws Exception {
    assertThat(textsOf(draw(explanation(ROWS, "Some text."), size)))
        .contains("5b, seed 1", "lost", "1.500 s", "send key=0", "DROPPED", "NO REPLY", "1")
        .contains("partition begins", "n0 is killed", "main.go:38", "Some text.")
        .containsSubsequence("Facts of this run", "Source", "Hint, which the run does not prove");
  }

  @Test
  void clientsNodesAndStoresHaveLanesInThatOrder() throws Exception {
    List<Element> headings =
        withClass(draw(explanation(ROWS, ""), Size.WIDE), "code bold centered");
    assertThat(headings)
        .extracting(Element::getTextContent)
        .containsExactly("c9", "c10", "n0", "n1", "lin-kv");
    assertThat(headings).extracting(heading -> number(heading, "x")).isSorted();
  }

  @Test
  void bandAndOutageCoverOnlyTheRowsBetweenTheirStartAndTheirEnd() throws Exception {
    Element svg = draw(explanation(ROWS, ""), Size.WIDE);
    assertThat(labelsWithin(svg, "band")).containsExactly("gossip");
    assertThat(labelsWithin(svg, "outage")).containsExactly("cas key=0");
    assertThat(withClass(svg, "arrow failed dashed")).hasSize(1);
  }

  @Test
  void markupAndForbiddenCharactersOfANodeStayText() throws Exception {
    String text = "</text><script>&]]>\0\033\ud800\uffff\u202e\ud83c\udf4e";
    Element svg = draw(explanation(List.of(message("n0", text, text, "")), text), Size.WIDE);
    assertThat(svg.getElementsByTagName("script").getLength()).isZero();
    assertThat(textsOf(svg))
        .contains("</text><script>&]]>\\u0000\\u001b\\ud800\\uffff\\u202e\ud83c\udf4e");
  }

  @ParameterizedTest
  @EnumSource
  void longTextsWrapWithinThePicture(Size size) throws Exception {
    String text = "word ".repeat(60) + "9".repeat(300);
    Element svg = draw(explanation(List.of(message("n0", "n1", text, "DROPPED")), text), size);
    for (Element line : elements(svg, "text")) {
      if (!line.getAttribute("class").matches(".*(right|centered).*")) {
        Font font = line.getAttribute("class").startsWith("code") ? Font.CODE : Font.PROSE;
        assertThat(number(line, "x") + font.widthOf(line.getTextContent()))
            .isLessThan(number(svg, "width"));
      }
      assertThat(number(line, "y")).isLessThan(number(svg, "height"));
    }
  }

  @Test
  void pictureGrowsIfItsLanesDoNotFit() throws Exception {
    List<Row> rows =
        IntStream.range(0, 25).mapToObj(i -> message("n" + i, "n0", "gossip", "")).toList();
    Element svg = draw(explanation(rows, ""), Size.NARROW);
    assertThat(withClass(svg, "server"))
        .hasSize(25)
        .allMatch(box -> number(box, "x") + number(box, "width") < number(svg, "width"));
  }

  @Test
  void explanationWithoutRowsHasNoLanes() throws Exception {
    Element svg = draw(explanation(List.of(), "It crashed."), Size.WIDE);
    assertThat(textsOf(svg)).contains("It crashed.");
    assertThat(withClass(svg, "server")).isEmpty();
  }

  private static Row message(String src, String dest, String label, String mishap) {
    boolean hasArrived = !mishap.equals("DROPPED");
    return new Row.Message(
        1_500_000_000,
        0,
        src,
        dest,
        label,
        mishap,
        hasArrived,
        false,
        List.of(LINE),
        List.of(1),
        List.of());
  }

  /** Returns an explanation that has the given text in every place that can hold one. */
  private static Explanation explanation(List<Row> rows, String text) {
    return new Explanation(
        new Headline("lost", false, text, List.of(text), text),
        rows,
        List.of(new Fact(Fact.Kind.OVERWRITE, text, List.of(), List.of(), List.of(text), "")),
        List.of(new Wait(text, List.of(LINE))),
        List.of(text),
        List.of(new CitedLine(LINE, text)),
        text);
  }

  /** Draws an explanation, and parses the result as a viewer would parse its file. */
  private static Element draw(Explanation explanation, Size size) throws Exception {
    byte[] file = new SequenceDiagram("5b, seed 1", explanation).toSvg(size).getBytes(UTF_8);
    return DocumentBuilderFactory.newDefaultInstance()
        .newDocumentBuilder()
        .parse(new ByteArrayInputStream(file))
        .getDocumentElement();
  }

  private static List<String> labelsWithin(Element svg, String boxClass) {
    Element box = withClass(svg, boxClass).get(0);
    int top = number(box, "y");
    return withClass(svg, "code haloed bold").stream()
        .filter(label -> number(label, "y") > top)
        .filter(label -> number(label, "y") < top + number(box, "height"))
        .map(Element::getTextContent)
        .filter(text -> !text.equals("n0 restarts"))
        .toList();
  }

  private static List<String> textsOf(Element svg) {
    return elements(svg, "text").stream().map(Element::getTextContent).toList();
  }

  private static List<Element> withClass(Element svg, String classes) {
    return elements(svg, "*").stream()
        .filter(element -> element.getAttribute("class").equals(classes))
        .toList();
  }

  private static List<Element> elements(Element svg, String tag) {
    NodeList nodes = svg.getElementsByTagName(tag);
    return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i)).toList();
  }

  private static int number(Element element, String attribute) {
    return Integer.parseInt(element.getAttribute(attribute));
  }
}
