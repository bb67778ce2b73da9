package dev.glomers.session.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.guest.rust.CargoProject;
import dev.glomers.spec.UserProgram;
import dev.glomers.spec.UserProgram.Kind;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Notice;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the programs in a repository that may be nodes. */
public final class ProgramFinder {
  private static final Pattern MAIN_PACKAGE = Pattern.compile("(?m)^\\W?package main\\b");
  private static final Pattern MAIN_FUNCTION = Pattern.compile("(?m)^func main\\(\\)");

  /** Matches the first line of a script that is not for a shell, and so may be a node. */
  private static final Pattern INTERPRETER = Pattern.compile("#!(?!.*sh\\b)");

  /** Matches the end of a reply's type. A script without one is a tool, and must not be started. */
  private static final Pattern REPLY_TYPE = Pattern.compile("_ok[\"']");

  private static final int MAX_READ_BYTES = 1 << 20;

  private ProgramFinder() {}

  /** Returns the Go main packages, the Cargo binaries and the executable scripts. */
  public static List<UserProgram> find(ProjectSources sources) throws IOException {
    List<UserProgram> programs = new ArrayList<>(findGoPrograms(sources.files()));
    programs.addAll(findCargoBinaries(sources.files()));
    for (Path file : sources.files()) {
      if (Files.isExecutable(file)) {
        String text = read(file);
        if (INTERPRETER.matcher(text).lookingAt() && REPLY_TYPE.matcher(text).find()) {
          programs.add(programAt(file, Kind.FILE, null));
        }
      }
    }
    return programs;
  }

  /** If several files of a directory have a main function, each file is a program of its own. */
  private static List<UserProgram> findGoPrograms(List<Path> files) throws IOException {
    Map<Path, List<Path>> mainFilesByDirectory = new LinkedHashMap<>();
    for (Path file : files) {
      if (file.toString().endsWith(".go") && !file.toString().endsWith("_test.go")) {
        String text = read(file);
        if (MAIN_PACKAGE.matcher(text).find() && MAIN_FUNCTION.matcher(text).find()) {
          mainFilesByDirectory
              .computeIfAbsent(file.resolveSibling(""), unused -> new ArrayList<>())
              .add(file);
        }
      }
    }
    return mainFilesByDirectory.entrySet().stream()
        .flatMap(
            entry ->
                entry.getValue().size() == 1
                    ? Stream.of(entry.getKey())
                    : entry.getValue().stream())
        .map(path -> programAt(path, Kind.GO, null))
        .toList();
  }

  /** One manifest lists the binaries of its whole workspace, so a workspace is read only once. */
  private static List<UserProgram> findCargoBinaries(List<Path> files) throws IOException {
    Map<Path, List<String>> binariesByManifest = new TreeMap<>();
    for (Path file : files) {
      if (file.endsWith("Cargo.toml") && !binariesByManifest.containsKey(file.toRealPath())) {
        try {
          binariesByManifest.putAll(CargoProject.listBinaries(file));
        } catch (UserError e) {
          Notice.printOnce(String.valueOf(e.getMessage()));
        }
      }
    }
    List<UserProgram> programs = new ArrayList<>();
    binariesByManifest.forEach(
        (manifest, names) ->
            names.forEach(
                name -> programs.add(programAt(manifest.resolveSibling(""), Kind.CARGO, name))));
    return programs;
  }

  private static UserProgram programAt(Path path, Kind kind, @Nullable String binary) {
    return new UserProgram(ProjectFile.fromWorkingDirectory(path), kind, binary, List.of());
  }

  private static String read(Path file) throws IOException {
    if (!Files.isReadable(file)) {
      return "";
    }
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(MAX_READ_BYTES), UTF_8);
    }
  }
}
