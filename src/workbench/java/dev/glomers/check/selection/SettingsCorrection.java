package dev.glomers.check.selection;

import dev.glomers.check.ladder.PartResult.Untested;
import dev.glomers.session.nodes.MisnamedProgram;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.session.project.ProgramSettings.Setting;
import dev.glomers.session.project.ProjectFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Corrects a program where the user has named it: in the project's file or on the command line. */
final class SettingsCorrection {
  private static final List<String> NAMES = List.of("go", "bin", "args");

  private SettingsCorrection() {}

  /** Returns the result of a part whose settings have caused an error. */
  static Untested of(MisnamedProgram error, ProgramSettings wrong) {
    List<String> keys = new ArrayList<>();
    for (String name : NAMES) {
      Setting setting = wrong.settings().get(name);
      if (setting != null && !setting.key().isEmpty()) {
        keys.add(setting.key());
      }
    }
    if (keys.isEmpty()) {
      return new Untested(error.introduction(), List.of(), error.optionLines());
    }
    // The most specific key would override a correction with a shorter prefix.
    String prefix =
        keys.stream()
            .map(SettingsCorrection::prefixOf)
            .max(Comparator.comparingInt(String::length))
            .orElseThrow();
    String replaced =
        keys.stream()
            .filter(key -> prefixOf(key).equals(prefix))
            .collect(Collectors.joining(" and "));
    return new Untested(
        "%s. In %s, replace your setting of %s with:"
            .formatted(error.problem(), ProjectFile.NAME, replaced),
        List.of(),
        ProgramSettings.of(wrong.root(), error.corrected()).toLines(prefix));
  }

  private static String prefixOf(String key) {
    return key.substring(0, key.lastIndexOf('.') + 1);
  }
}
