package dev.glomers.cli.sweep;

import dev.glomers.simulation.diagnosis.Cause;
import dev.glomers.simulation.workload.Anomaly;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Prints the anomalies of a run. The description of an anomaly is a summary, which may be followed
 * by lines with details, such as the steps of a cycle.
 */
public final class AnomalyPrinter {
  private static final int MAX_ANOMALIES = 5;
  private static final int MAX_KINDS_AFTER_CAUSE = 3;
  private static final String SUMMARY_INDENT = "  ";
  private static final String DETAIL_INDENT = "      ";

  private AnomalyPrinter() {}

  /** Prints the summary and the details of an anomaly. */
  public static void print(Anomaly anomaly, PrintWriter out) {
    printItem(SUMMARY_INDENT + summary(anomaly), out);
    details(anomaly).forEach(detail -> printItem(DETAIL_INDENT + detail, out));
  }

  /** Prints the first few anomalies of a run whose failure no cause explains. */
  static void printFirst(List<Anomaly> anomalies, PrintWriter out) {
    anomalies.stream().limit(MAX_ANOMALIES).forEach(anomaly -> print(anomaly, out));
    if (anomalies.size() > MAX_ANOMALIES) {
      printItem(SUMMARY_INDENT + "and " + (anomalies.size() - MAX_ANOMALIES) + " more", out);
    }
  }

  /**
   * Prints a short list, which does not push the causes off the screen: the first anomaly of a few
   * kinds, and the names of the other kinds. Only the very first anomaly gets its details, and only
   * if no cause has shown them.
   */
  static void printAfterCauses(List<Anomaly> anomalies, List<Cause> causes, PrintWriter out) {
    Map<String, Anomaly> firstOfKind = new LinkedHashMap<>();
    anomalies.forEach(anomaly -> firstOfKind.putIfAbsent(anomaly.kind(), anomaly));
    for (Anomaly anomaly : firstOfKind.values().stream().limit(MAX_KINDS_AFTER_CAUSE).toList()) {
      if (anomaly.equals(anomalies.get(0)) && !showAllDetails(causes, anomaly)) {
        print(anomaly, out);
      } else {
        // A colon would announce the details.
        printItem(SUMMARY_INDENT + summary(anomaly).replaceFirst(":$", ""), out);
      }
    }
    List<String> otherKinds = firstOfKind.keySet().stream().skip(MAX_KINDS_AFTER_CAUSE).toList();
    if (!otherKinds.isEmpty()) {
      printItem(SUMMARY_INDENT + "also found: " + String.join(", ", otherKinds), out);
    }
  }

  private static boolean showAllDetails(List<Cause> causes, Anomaly anomaly) {
    List<String> evidence = causes.stream().flatMap(cause -> cause.evidence().stream()).toList();
    return details(anomaly).stream()
        .allMatch(detail -> evidence.stream().anyMatch(line -> line.contains(detail.strip())));
  }

  private static String summary(Anomaly anomaly) {
    return anomaly.toString().split("\n", 2)[0];
  }

  /** Returns the lines after the summary, without the indentation that they have in common. */
  private static List<String> details(Anomaly anomaly) {
    String[] summaryAndDetails = anomaly.toString().stripTrailing().split("\n", 2);
    return summaryAndDetails.length == 1
        ? List.of()
        : summaryAndDetails[1].stripIndent().lines().toList();
  }

  private static void printItem(String text, PrintWriter out) {
    Layout.current().item(text).forEach(out::println);
  }
}
