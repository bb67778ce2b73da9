package dev.glomers.check.selection;

import dev.glomers.check.ladder.Ladder;
import dev.glomers.check.ladder.PartResult.Passed;
import dev.glomers.check.ladder.PartResult.Untested;
import dev.glomers.check.selection.ProgressStore.Entry;
import dev.glomers.config.CommandLineProperties;
import dev.glomers.part.Part;
import dev.glomers.session.project.CacheDirectory;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.support.installation.BuildVersion;
import dev.glomers.sweep.Verdict;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The results of a project's earlier checks. A pass holds as long as the program's settings, its
 * {@link Inputs}, the part's tests and Glomers are the same. The results of a program that the
 * command line names are not remembered.
 */
final class RememberedPasses {
  private static final String GLOMERS = "the version of Glomers";
  private static final int MAX_NAMED_CHANGES = 3;

  private final Path root;
  private final Optional<ProgressStore> store;
  private final HashKey key = HashKey.ofUser();
  private final FileHashCache fileHashes;

  RememberedPasses(Path root, CacheDirectory cache, boolean isOfProject) {
    this.root = root;
    ProgressStore ofProject = new ProgressStore(cache);
    store = isOfProject ? Optional.of(ofProject) : Optional.empty();
    ofProject.removePlainHashes();
    fileHashes = new FileHashCache(ofProject, key, Clock.systemUTC());
  }

  /** Returns the hashes that a pass must have to hold. It reads the files that have changed. */
  InputHashes hash(Part part, Inputs inputs) {
    SortedMap<String, String> hashes = new TreeMap<>(inputs.values());
    hashes.put(GLOMERS, BuildVersion.text());
    hashes.put(InputHashes.KEY, "");
    hashes.put(
        "the configuration of the tests",
        new Ladder(part).describeSettings()
            + part.givenProperties()
            + part.overridden().keySet().stream()
                .map(name -> name + "=" + part.configuration().getConfigValue(name).getValue())
                .toList()
            + CommandLineProperties.get());
    hashes.replaceAll((name, value) -> key.hash(value));
    fileHashes.hashAll(inputs.files()).forEach((file, hash) -> hashes.put(nameOf(file), hash));
    return new InputHashes(hashes);
  }

  /** Returns a copy of some hashes that matches no version of some files. */
  InputHashes withUnknownFiles(InputHashes inputs, List<Path> files) {
    SortedMap<String, String> hashes = new TreeMap<>(inputs.byName());
    files.forEach(file -> hashes.put(nameOf(file), InputHashes.UNKNOWN));
    return new InputHashes(hashes);
  }

  private String nameOf(Path file) {
    return file.startsWith(root) ? "./" + root.relativize(file) : file.toString();
  }

  /** Returns whether the last pass of a part still holds. */
  boolean holds(Part part, ProgramSettings program, InputHashes inputs) {
    return find(part, program).map(Entry::hash).equals(Optional.of(inputs.combined()));
  }

  /** Says why the last pass of a part no longer holds, as in {@code ./node.py has changed}. */
  String describeChange(Part part, ProgramSettings program, InputHashes inputs) {
    Map<String, String> earlier = store.orElseThrow().findInputs(part);
    if (!earlier.isEmpty()) {
      return describeChangeOf(inputs.changedSince(earlier));
    }
    // Only older releases have recorded a hash without its inputs.
    boolean hasHash = !find(part, program).map(Entry::hash).orElse("").isEmpty();
    return describeChangeOf(hasHash ? List.of(GLOMERS) : List.of());
  }

  private static String describeChangeOf(List<String> inputs) {
    if (inputs.isEmpty()) {
      return "its last test could not confirm the pass";
    } else if (inputs.size() == 1) {
      return inputs.get(0) + " has changed";
    }
    int count = Math.min(inputs.size() - 1, MAX_NAMED_CHANGES);
    List<String> rest = inputs.subList(count, inputs.size());
    return "%s and %s have changed"
        .formatted(
            String.join(", ", inputs.subList(0, count)),
            rest.size() == 1 ? rest.get(0) : rest.size() + " other inputs");
  }

  /** Returns the last pass of a part, even if the pass is of an earlier version of the program. */
  Optional<Passed> findLastPass(Part part, ProgramSettings program) {
    return find(part, program).flatMap(Entry::pass);
  }

  private Optional<Entry> find(Part part, ProgramSettings program) {
    return store.flatMap(results -> results.find(part)).filter(entry -> entry.isOf(program));
  }

  /** Returns the verdict of a part's last test, whichever program that has tested. */
  Optional<Verdict> findLastVerdict(Part part) {
    return store.flatMap(results -> results.find(part)).map(Entry::verdict);
  }

  /**
   * Records a result. A failure erases the part's pass. A test that could not run keeps that pass
   * as the learner's progress, but with a hash that matches nothing.
   */
  void record(Part part, ProgramSettings program, ResultOfBuild tested) {
    Optional<Passed> earlier = findLastPass(part, program);
    Entry entry =
        tested.result() instanceof Untested && earlier.isPresent()
            ? Entry.of(program, /* hash= */ "", earlier.get())
            : Entry.of(
                program, tested.inputs().map(InputHashes::combined).orElse(""), tested.result());
    if (store.isPresent()) {
      tested.inputs().ifPresent(inputs -> store.get().putInputs(part, inputs.abbreviated()));
      store.get().put(part, entry);
    }
  }
}
