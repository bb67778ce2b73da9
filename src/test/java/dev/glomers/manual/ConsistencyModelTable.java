package dev.glomers.manual;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.catchIllegalArgumentException;

import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.transaction.ConsistencyModels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Generates the table of the kinds of anomalies that each consistency model forbids. */
final class ConsistencyModelTable {
  private ConsistencyModelTable() {}

  /** The models that forbid the same kinds. */
  private record Row(List<String> models, List<String> forbiddenKinds) {}

  /** Returns the table as Markdown. Each row lists its kinds in the order of {@code allKinds}. */
  static String generate(List<AnomalyKind> allKinds) {
    Map<List<String>, List<String>> modelsByKinds = new LinkedHashMap<>();
    for (String model : modelNames()) {
      ConsistencyModels required = ConsistencyModels.of(List.of(model));
      List<String> forbidden =
          allKinds.stream().filter(required::forbids).map(AnomalyKind::name).toList();
      modelsByKinds.computeIfAbsent(forbidden, unused -> new ArrayList<>()).add(model);
    }
    StringBuilder table = new StringBuilder("| Model | Forbids |\n| --- | --- |\n");
    List<Row> earlierRows = new ArrayList<>();
    modelsByKinds.forEach(
        (kinds, models) -> {
          table.append("| %s | %s |\n".formatted(inCodeFont(models), describe(kinds, earlierRows)));
          earlierRows.add(new Row(models, kinds));
        });
    return table.toString();
  }

  /** Returns the names that the error message for an unknown model offers to the user. */
  private static List<String> modelNames() {
    Exception error = catchIllegalArgumentException(() -> ConsistencyModels.of(List.of("?")));
    String names = Objects.requireNonNull(error.getMessage()).replaceFirst(".* models are ", "");
    return List.of(names.split(", ", -1));
  }

  /** Describes a list of kinds as an addition to the largest earlier row that the list includes. */
  private static String describe(List<String> kinds, List<Row> earlierRows) {
    if (kinds.isEmpty()) {
      return "nothing; these models are accepted only because Maelstrom accepts them";
    }
    return earlierRows.stream()
        .filter(row -> kinds.containsAll(row.forbiddenKinds))
        .max(Comparator.comparingInt(row -> row.forbiddenKinds.size()))
        .map(
            base -> {
              List<String> added = new ArrayList<>(kinds);
              added.removeAll(base.forbiddenKinds);
              return "as `%s`, plus %s".formatted(base.models.get(0), inCodeFont(added));
            })
        .orElse(inCodeFont(kinds));
  }

  private static String inCodeFont(List<String> names) {
    return names.stream().collect(joining("`, `", "`", "`"));
  }
}
