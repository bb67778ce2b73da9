package dev.glomers.output.diagram;

import dev.glomers.explanation.Explanation;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * The picture of a failure: its headline, its messages as a sequence diagram, its facts, the cited
 * source code and its hint.
 *
 * @param runTitle names the test and the seed, and says how far the run was shrunk
 */
public record SequenceDiagram(String runTitle, Explanation explanation) {
  private static final int MARGIN = 12;
  private static final int COLUMN_GAP = 32;

  /** All rules begin with the root's class, so that they affect no page that embeds the SVG. */
  private static final String STYLE =
      """
      .sequence { --back: #ffffff; --panel: #f5f6f9; --rule: #c9d0dc; --text: #1a2130;
        --dim: #5d687b; --bad: #c92a2a; --accent: #2560c9; --source: #18794a; --fact: #9333c9; }
      @media (prefers-color-scheme: dark) {
        .sequence { --back: #11151b; --panel: #1b212a; --rule: #3d4756; --text: #e8ebf1;
          --dim: #9aa5b7; --bad: #ff7070; --accent: #72a6ff; --source: #46c285; --fact: #d592ff; }
      }
      .sequence { background: var(--back); }
      .sequence text { fill: var(--text); white-space: pre; }
      .sequence .bold { font-weight: 700; }
      .sequence .centered { text-anchor: middle; }
      .sequence .right { text-anchor: end; }
      .sequence .haloed { stroke: var(--back); stroke-width: 4px; stroke-linejoin: round;
        paint-order: stroke; }
      .sequence .dim { fill: var(--dim); }
      .sequence .bad { fill: var(--bad); }
      .sequence .source { fill: var(--source); }
      .sequence .badge { fill: var(--fact); }
      .sequence .on-badge { fill: var(--back); }
      .sequence .lane { stroke: var(--rule); }
      .sequence .client { fill: var(--back); stroke: var(--rule); }
      .sequence .server { fill: var(--accent); fill-opacity: 0.15; stroke: var(--accent); }
      .sequence .store { fill: var(--panel); stroke: var(--dim); }
      .sequence .arrow { fill: none; stroke-width: 1.5px; stroke-linejoin: round; }
      .sequence .event { stroke-width: 3px; }
      .sequence .with-client { stroke: var(--text); }
      .sequence .between-servers { stroke: var(--accent); }
      .sequence .failed { stroke: var(--bad); }
      .sequence .dashed { stroke-dasharray: 5 4; }
      .sequence .band { fill: var(--bad); fill-opacity: 0.08; }
      .sequence .outage { fill: var(--bad); fill-opacity: 0.3; }
      """;

  /** The kinds of screens for which a diagram can be laid out. */
  public enum Size {
    /** A desktop's window, in which the facts and the source stand beside the messages. */
    WIDE(1240, 440),

    /** A tablet, or a page of the manual. */
    MEDIUM(760, 0),

    /** A phone. */
    NARROW(384, 0);

    private final int width;

    /** The width of the column beside the messages, or 0 if its content stands below them. */
    private final int sideWidth;

    Size(int width, int sideWidth) {
      this.width = width;
      this.sideWidth = sideWidth;
    }
  }

  /**
   * Returns a standalone SVG document without scripts, which follows the viewer's light or dark
   * mode. Its {@code title} element holds the kind and the sentence of the headline.
   */
  public String toSvg(Size size) {
    Svg svg = new Svg();
    int contentWidth = size.width - 2 * MARGIN;
    Notes heading = new Notes(svg, MARGIN, MARGIN, contentWidth);
    heading.writeHeadline(explanation.headline(), runTitle);
    int top = heading.bottom();

    int right = MARGIN + contentWidth;
    int bottom = top;
    Notes findings = heading;
    if (!explanation.rows().isEmpty()) {
      boolean isBeside = size.sideWidth > 0;
      int chartWidth = contentWidth - (isBeside ? size.sideWidth + COLUMN_GAP : 0);
      MessageChart chart = new MessageChart(explanation.rows(), MARGIN, top + MARGIN, chartWidth);
      chart.drawOn(svg);
      right += chart.right() - (MARGIN + chartWidth);
      bottom = chart.bottom();
      findings =
          isBeside
              ? new Notes(svg, chart.right() + COLUMN_GAP, top, size.sideWidth)
              : new Notes(svg, MARGIN, bottom, right - MARGIN);
    }
    findings.writeFindings(explanation);
    return toDocument(svg, right + MARGIN, Math.max(bottom, findings.bottom()) + MARGIN);
  }

  private String toDocument(Svg content, int width, int height) {
    String title = explanation.headline().kind() + ": " + explanation.headline().sentence();
    String fonts = Arrays.stream(Font.values()).map(Font::cssRule).collect(Collectors.joining());
    return """
        <svg xmlns="http://www.w3.org/2000/svg" class="sequence" width="%d" height="%d" \
        viewBox="0 0 %d %d">
        <title>%s</title>
        <style>
        %s%s</style>
        %s</svg>
        """
        .formatted(width, height, width, height, XmlText.escape(title), fonts, STYLE, content);
  }
}
