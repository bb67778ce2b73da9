package dev.glomers.check.guess;

import dev.glomers.guest.rust.CargoProject;
import dev.glomers.guest.rust.CargoWorkspace.Binary;
import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.session.project.ProjectFile;
import dev.glomers.session.project.ProjectFiles;
import dev.glomers.spec.UserProgram;
import dev.glomers.spec.UserProgram.Kind;
import dev.glomers.support.error.UserError;
import dev.glomers.support.files.FileSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the Go main packages, the Cargo binaries, the Java and Kotlin programs and the executable
 * scripts of a project, and tells its nodes from its tools. Running a tool, such as a database
 * migration, could do harm. A program therefore counts as a node only if its source shows
 * Maelstrom's protocol.
 */
final class ProgramSearch {
  /** Matches a reply's type or field, in JSON or as a name in code, and Maelstrom's libraries. */
  private static final Pattern PROTOCOL =
      Pattern.compile(
          "\\b(init|echo|generate|broadcast|topology|add|send|poll|txn)_ok[\"']|in_reply_to|inReplyTo"
              + "|\\b(INIT|ECHO|GENERATE|BROADCAST|TOPOLOGY|TXN)_OK\\b"
              + "|\\b(Init|Echo|Generate|Broadcast|Topology|Add|Send|Poll|Txn)Ok\\b"
              + "|maelstrom/demo/go\"|use maelstrom");

  /** For each challenge, matches the names by which code refers to its requests and replies. */
  private static final Map<String, Pattern> MESSAGES =
      Map.of(
          "1", messagesOf("echo"),
          "2", messagesOf("generate"),
          "3", messagesOf("broadcast|topology"),
          "4", messagesOf("add|delta"),
          "5", messagesOf("poll|offsets"),
          "6", messagesOf("txn"));

  /** Matches code that reads its own stdin, or that lets a library for Maelstrom do so. */
  private static final Pattern INPUT =
      Pattern.compile(
          "(?i)stdin\\b(?!=|[.]write)|System[.]in\\b|read_?l(ine|n)|input\\(|maelstrom");

  /** Matches a comment or a string, in any language. Group 1 is a string without a space. */
  private static final Pattern PROSE =
      Pattern.compile(
          "(?s:\"\"\".*?\"\"\"|`.*?`|/\\*.*?\\*/)|(\"[^\"\\s]*\"|'[^'\\s]*')|\".*?\"|'.*?'|//.*|(?<![.])#.*");

  /** Matches an import that Go resolves only in a module. */
  private static final Pattern GO_DEPENDENCY = Pattern.compile("\"github[.]com/");

  /** Matches Rust code that declares a module, or that may use more than the standard library. */
  private static final Pattern RUST_DEPENDENCY =
      Pattern.compile(
          "\\b(mod|extern|include)\\b|(?<!\\w::)\\b(?!(std|env|fs|io|process)::)\\w+::");

  /** A program that only calls the project's library has at most this many lines of its own. */
  private static final int MAX_LINES_OF_WRAPPER = 30;

  /** Matches the first line of a script that is not for a shell. */
  private static final Pattern INTERPRETER = Pattern.compile("#!(?!.*\\b(ba|da|k|z|fi)?sh\\b)");

  /** Matches a shell script that passes a node to a tester, and so does not wrap that node. */
  private static final Pattern TESTER = Pattern.compile("--bin|glomers (check|test)");

  /** Matches tests, resources, build logic and backups, which are no part of an application. */
  private static final Pattern EXCLUDED_FILE =
      Pattern.compile(
          "(.*/)?(buildSrc|testdata|src/(test\\w*|\\w+Test\\w*|fixtures|\\w+/resources))/.*"
              + "|.*[.](bak|orig)");

  private final Path root;
  private final List<Path> files;
  private final ProgramNames names;
  private final ScriptImports imports;
  private final List<UserProgram> nodes = new ArrayList<>();
  private final Map<UserProgram, Set<String>> mentionedChallenges = new HashMap<>();
  private final Map<UserProgram, Supplier<Collection<Path>>> usedFilesByProgram = new HashMap<>();
  private final Map<Map.Entry<Path, Pattern>, Boolean> searches = new HashMap<>();
  private final Map<UserProgram, List<UserProgram>> importersByLibrary = new HashMap<>();
  private final List<UserProgram> scripts = new ArrayList<>();
  private final List<UserProgram> tools = new ArrayList<>();
  private final Set<String> problems = new LinkedHashSet<>();

  private ProgramSearch(Path root, List<Path> files) {
    this.root = root;
    this.files =
        files.stream()
            .filter(file -> !EXCLUDED_FILE.matcher(root.relativize(file).toString()).matches())
            .toList();
    names = new ProgramNames(root);
    imports = new ScriptImports(this.files);
  }

  /** Searches the files of a project. This runs none of the project's programs. */
  static ProgramSearch run(Path root) throws IOException {
    ProgramSearch search = new ProgramSearch(root, ProjectFiles.sources(root, List.of()).files());
    search.findGoPrograms();
    search.findCargoBinaries();
    search.findJvmPrograms();
    search.findScripts();
    search.setAsideOtherRepositories();
    return search;
  }

  /**
   * A nested repository holds somebody else's solutions, unless the project is merely a directory
   * of repositories, such as {@code cargo new} creates.
   */
  private void setAsideOtherRepositories() {
    List<UserProgram> nested = nodes.stream().filter(this::isInNestedRepository).toList();
    if (nested.size() < nodes.size()
        || ProjectFile.possibleRoots(root).stream().anyMatch(ProjectFile::isRepository)) {
      nested.forEach(this::markAsTool);
    }
  }

  private boolean isInNestedRepository(UserProgram program) {
    Path path = fileOf(program);
    return path.startsWith(root) && !ProjectFile.possibleRoots(path).contains(root);
  }

  /** Returns the programs that are evidently nodes. */
  List<UserProgram> nodes() {
    return List.copyOf(nodes);
  }

  /** Returns the other programs, which must not run unless the user names them. */
  List<UserProgram> tools() {
    return List.copyOf(tools);
  }

  /** Returns the tools, and the scripts that lack their executable bit or their {@code #!} line. */
  List<UserProgram> skipped() {
    Set<UserProgram> skipped = new LinkedHashSet<>(tools);
    for (Path file : files) {
      if (!isTest(file) && (file.toString().matches(".*[.](py|rb|js)") || isScript(file))) {
        skipped.add(programAt(file, Kind.FILE, null));
      }
    }
    nodes.forEach(skipped::remove);
    return List.copyOf(skipped);
  }

  /** Returns the shell scripts that mention a program's file, or that are named for a workload. */
  List<UserProgram> wrappersOf(UserProgram program) {
    String stem = Pattern.quote(program.shortName().replaceFirst("[.]\\w+$", ""));
    Pattern mention = Pattern.compile("(?m)^[^#\\n]*(?<![\\w-])%s[.]\\w".formatted(stem));
    return files.stream()
        .filter(file -> FileSnapshot.readStart(file).startsWith("#!") && !isScript(file))
        .filter(file -> !isTest(file) && !contains(file, TESTER))
        .filter(file -> !ProjectFiles.nameOf(file).matches("(build|make|compile|install)\\b.*"))
        .map(file -> programAt(file, Kind.FILE, null))
        .filter(script -> names.namesAnyWorkload(script) || contains(fileOf(script), mention))
        .toList();
  }

  /** Returns sentences that say why programs may be missing from both lists. */
  List<String> problems() {
    return List.copyOf(problems);
  }

  /** Adds a program that the user has named. It needs no dry run, even if it is a script. */
  void addNamedNode(UserProgram program) {
    scripts.remove(program);
    nodes.add(program);
  }

  /** Counts a node as a tool from now on. */
  void markAsTool(UserProgram node) {
    if (nodes.remove(node)) {
      tools.add(node);
    }
  }

  /**
   * Returns the challenges whose messages a program's own files mention, or else those that its
   * libraries mention. A library that other programs share says nothing about any one of them.
   */
  Set<String> challengesMentionedBy(UserProgram program) {
    return mentionedChallenges.computeIfAbsent(program, this::challengesInUnsharedFiles);
  }

  private Set<String> challengesInUnsharedFiles(UserProgram program) {
    Collection<Path> used = filesUsedBy(program);
    Set<Path> unshared = new HashSet<>(used);
    usedFilesByProgram.keySet().stream()
        .filter(other -> !other.equals(program) && !used.contains(fileOf(other)))
        .forEach(other -> filesUsedBy(other).forEach(unshared::remove));
    return challengesIn(unshared);
  }

  /** Returns whether a program or its library shows Maelstrom's protocol. */
  boolean usesProtocol(UserProgram program) {
    return filesUsedBy(program).stream().anyMatch(this::showsProtocol);
  }

  /** Returns whether the code of a program reads messages, unlike a generator or an exercise. */
  boolean readsStdin(UserProgram program) {
    return filesUsedBy(program).stream()
        .map(file -> PROSE.matcher(FileSnapshot.readStart(file)).replaceAll(" $1"))
        .anyMatch(INPUT.asPredicate());
  }

  private Collection<Path> filesUsedBy(UserProgram program) {
    return usedFilesByProgram
        .getOrDefault(program, () -> imports.filesUsedBy(fileOf(program)))
        .get();
  }

  boolean isScript(UserProgram program) {
    return scripts.contains(program);
  }

  /** Returns the scripts that import a file, except those that the file imports in turn. */
  List<UserProgram> importersOf(UserProgram library) {
    return importersByLibrary.computeIfAbsent(library, this::findImporters);
  }

  private List<UserProgram> findImporters(UserProgram library) {
    Set<Path> ofLibrary = imports.filesUsedBy(fileOf(library));
    return scripts.stream()
        .filter(script -> !ofLibrary.contains(fileOf(script)))
        .filter(script -> filesUsedBy(script).contains(fileOf(library)))
        .toList();
  }

  private static Path fileOf(UserProgram program) {
    return program.path().toAbsolutePath().normalize();
  }

  /** Tells the user of a project without nodes what to do. */
  String adviceWithoutNode() {
    if (!problems.isEmpty()) {
      return String.join(" ", problems); // A problem, such as a missing tool, names its cure.
    } else if (!tools.isEmpty()) {
      return "If one of the programs above is your node, put its line into glomers.properties. Otherwise, name your"
          + " node in that file, or with --go, --cargo or --bin.";
    }
    Optional<Path> source = files.stream().filter(this::showsProtocol).findFirst();
    if (source.isPresent()) {
      return root.relativize(source.get())
          + " mentions Maelstrom's messages, but is not a program that Glomers can start. Create the file glomers.properties"
          + " with the line \"bin=<the executable that you pass to Maelstrom>\". If it needs a build, add \"build=<your command>\".";
    }
    return "Name your program in glomers.properties or with --go, --cargo or --bin. To start a new project,"
        + " run glomers init quarkus (or go, rust, java, python).";
  }

  private boolean showsProtocol(Path file) {
    return contains(file, PROTOCOL);
  }

  private void findGoPrograms() {
    GoPackages packages = new GoPackages(files);
    List<Path> programs = packages.programs();
    for (Path path : programs) {
      UserProgram program = programAt(path, Kind.GO, null);
      add(program, programs.size(), packages.filesOf(path), () -> packages.filesWithImports(path));
      // In a project of another language, a Go file without a module is a sample or a leftover.
      // The same holds in a Go project if the file needs a module, and its path names no challenge.
      boolean mayBeStray = !names.namesAnyChallenge(program) && contains(path, GO_DEPENDENCY);
      String manifests = "pom.xml|build.gradle(.kts)?|Cargo.toml" + (mayBeStray ? "|go.mod" : "");
      if (!GoPackages.isInModule(path)
          && files.stream().map(ProjectFiles::nameOf).anyMatch(name -> name.matches(manifests))) {
        markAsTool(program);
      }
    }
  }

  /** One manifest lists the binaries of its whole workspace, so a workspace is read only once. */
  private void findCargoBinaries() throws IOException {
    Set<Binary> binaries = new LinkedHashSet<>();
    for (Path file : files.stream().filter(each -> each.endsWith("Cargo.toml")).toList()) {
      Path manifest = file.toRealPath();
      if (binaries.stream().noneMatch(binary -> binary.manifest().equals(manifest))) {
        try {
          binaries.addAll(CargoProject.listBinaries(manifest));
        } catch (UserError e) {
          problems.add("Some programs are unknown: %s.".formatted(e.getMessage()));
        }
      }
    }
    for (Binary binary : binaries) {
      UserProgram program =
          programAt(binary.manifest().resolveSibling(""), Kind.CARGO, binary.name());
      add(program, binaries.size(), List.of(binary.mainFile()), () -> filesOf(binary, binaries));
    }
  }

  /**
   * Returns the files that a binary may use. Those of its crate count only if it has a dependency,
   * unlike the {@code main.rs} of {@code cargo new}, and the other binaries never count.
   */
  private List<Path> filesOf(Binary binary, Set<Binary> binaries) {
    Path crate = binary.manifest().resolveSibling("");
    List<Path> used = new ArrayList<>(files);
    used.removeIf(file -> !file.startsWith(crate) || !file.toString().endsWith(".rs"));
    binaries.forEach(each -> used.remove(each.mainFile()));
    used.add(binary.mainFile());
    return contains(binary.mainFile(), RUST_DEPENDENCY) ? used : List.of(binary.mainFile());
  }

  private void findJvmPrograms() throws IOException {
    JvmSources sources = new JvmSources(files);
    List<Path> programs = sources.programs();
    for (Path path : programs) {
      UserProgram program = programAt(path, Kind.FILE, null);
      add(program, programs.size(), List.of(path), () -> sources.filesUsedBy(path));
    }
  }

  private void findScripts() {
    Set<UserProgram> executables =
        files.stream()
            .filter(file -> Files.isExecutable(file) && isScript(file))
            .map(file -> programAt(file, Kind.FILE, null))
            .collect(Collectors.toSet());
    for (Path file : files) {
      UserProgram script = programAt(file, Kind.FILE, null);
      if (executables.contains(script) || lacksOnlyChmod(script, executables)) {
        (isTest(file) ? tools : scripts).add(script);
      }
    }
    for (UserProgram script : scripts) {
      Path file = fileOf(script);
      add(script, scripts.size(), List.of(file), () -> imports.filesUsedBy(file));
    }
  }

  private static boolean isTest(Path file) {
    return ProjectFiles.nameOf(file).matches("(.*[._-])?tests?([._-].*)?");
  }

  private static boolean isScript(Path file) {
    return INTERPRETER.matcher(FileSnapshot.readStart(file)).lookingAt();
  }

  /**
   * Recognizes a script such as {@code broadcast-3a.py}, whose part must not pass with the script
   * of another part. A script beside compiled nodes is a leftover, and an imported script is a
   * library.
   */
  private boolean lacksOnlyChmod(UserProgram script, Set<UserProgram> executables) {
    return nodes.isEmpty()
        && Course.challenges().stream()
            .anyMatch(challenge -> isAloneInNamingPart(script, challenge, executables))
        && isScript(fileOf(script))
        && executables.stream().noneMatch(other -> filesUsedBy(other).contains(fileOf(script)));
  }

  /** Returns whether a script names a part of a challenge for which no executable may be meant. */
  private boolean isAloneInNamingPart(
      UserProgram script, String challenge, Set<UserProgram> executables) {
    List<Lesson> lessons = Course.lessonsOf(challenge);
    return names.namesChallenge(script, challenge)
        && names.namesPart(script, lessons)
        && executables.stream()
            .filter(
                other -> names.namesChallenge(other, challenge) || !names.namesAnyChallenge(other))
            .flatMap(other -> names.bestParts(other, lessons).stream())
            .noneMatch(names.bestParts(script, lessons)::contains);
  }

  /**
   * Adds a node or a tool. A node may keep all its code in the project's library, but a tool may
   * use that library too. The library thus speaks only for a program that has a challenge's name,
   * that is the only one of its language, or that does little but call the code of a challenge.
   *
   * @param usedFiles returns the program's own files, and those of the library that it may use
   */
  private void add(
      UserProgram program,
      int programCount,
      List<Path> ownFiles,
      Supplier<Collection<Path>> usedFiles) {
    boolean isNode = ownFiles.stream().anyMatch(this::showsProtocol);
    boolean mayBeWrapper = programCount == 1 || names.namesOnlyWorkload(program);
    boolean isShort =
        ownFiles.stream().flatMap(file -> FileSnapshot.readStart(file).lines()).count()
            <= MAX_LINES_OF_WRAPPER;
    usedFilesByProgram.put(program, usedFiles);
    if (!isNode && (mayBeWrapper || isShort)) {
      isNode = usesProtocol(program) && (mayBeWrapper || !challengesIn(usedFiles.get()).isEmpty());
    }
    if (!challengesIn(ownFiles).isEmpty()) {
      mentionedChallenges.put(program, challengesIn(ownFiles));
    }
    (isNode ? nodes : tools).add(program);
  }

  private Set<String> challengesIn(Collection<Path> sources) {
    return MESSAGES.entrySet().stream()
        .filter(entry -> sources.stream().anyMatch(file -> contains(file, entry.getValue())))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** Searches a file only once for a pattern, because many programs may share a library. */
  private boolean contains(Path file, Pattern pattern) {
    return searches.computeIfAbsent(
        Map.entry(file, pattern), unused -> pattern.matcher(FileSnapshot.readStart(file)).find());
  }

  private static Pattern messagesOf(String types) {
    return Pattern.compile("[\"'](%s)[\"']|\\b(?i:%1$s)(_ok|_OK|Ok)\\b".formatted(types));
  }

  private static UserProgram programAt(Path path, Kind kind, @Nullable String binary) {
    return new UserProgram(ProgramSettings.fromWorkingDirectory(path), kind, binary, List.of());
  }
}
