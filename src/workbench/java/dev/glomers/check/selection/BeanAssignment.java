package dev.glomers.check.selection;

import dev.glomers.injection.Injector;
import dev.glomers.injection.resolution.InjectionException;
import dev.glomers.part.Part;
import dev.glomers.part.Solution;
import dev.glomers.runtime.Challenge;
import dev.glomers.session.beans.BeanProject;
import dev.glomers.session.beans.Fingerprint;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.support.error.UserError;
import dev.glomers.support.files.FileSnapshot;
import dev.glomers.support.index.ApplicationClasses;
import dev.glomers.support.index.ClassIndex;
import dev.glomers.support.index.ProjectClassLoader;
import dev.glomers.support.index.StartMode;
import io.quarkus.runtime.configuration.ConfigurationException;
import jakarta.inject.Named;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The beans that the configuration of a Quarkus project selects for its parts. */
final class BeanAssignment implements Assignment {
  private final BeanProject project;
  private final Fingerprint sources;
  private final StartMode mode;

  /** The source file of each challenge, relative to the project's root. */
  private final Map<String, Path> filesByBeanName = new HashMap<>();

  private final Map<String, Map<String, String>> hashesByPartName = new ConcurrentHashMap<>();

  /**
   * Creates the assignment of the classes that the calling thread sees.
   *
   * @param sources the project's files as they were before these classes were compiled
   */
  BeanAssignment(BeanProject project, Fingerprint sources, StartMode mode) {
    this.project = project;
    this.sources = sources;
    this.mode = mode;
    for (Class<?> type : ClassIndex.annotatedBy(Named.class)) {
      Path file = sourceOf(type.getName());
      if (Challenge.class.isAssignableFrom(type) && sources.hashes().containsKey(file)) {
        filesByBeanName.put(type.getAnnotation(Named.class).value(), file);
      }
    }
  }

  /** Returns the file in which a class is declared by convention. */
  private Path sourceOf(String className) {
    String name = className.replaceFirst("[$].*", "").replace('.', '/') + ".java";
    return project.root().relativize(project.javaSources().resolve(name));
  }

  /** A part whose challenge does not exist has settings too, so that its test reports the name. */
  @Override
  public Optional<ProgramSettings> programOf(Part part) {
    if (part.challenge().equals(Solution.NO_CHALLENGE)) {
      return Optional.empty();
    }
    Path file = filesByBeanName.get(part.challenge());
    return Optional.of(
        file == null
            ? ProgramSettings.ofJavaSolution(project.root())
            : ProgramSettings.ofBean(project.root(), project.root().resolve(file)));
  }

  @Override
  public List<String> adviceOnMissingProgram(Part part) {
    return List.of(
        "Select a bean for it in application.properties: %" + part + ".glomers.challenge=<name>");
  }

  /** After a save during the check, it is unknown which version of the source was compiled. */
  @Override
  public Optional<Inputs> inputsOf(Part part, ProgramSettings program, NodesUnderTest nodes)
      throws IOException {
    if (!Fingerprint.ofRun(project.root()).equals(sources)) {
      return Optional.empty();
    }
    Map<String, String> hashes =
        hashesByPartName.computeIfAbsent(part.name(), unused -> hashesOfReachableFiles(part));
    return Optional.of(Inputs.withEnvironment(hashes, List.of()));
  }

  private Map<String, String> hashesOfReachableFiles(Part part) {
    Map<String, String> hashes = new HashMap<>();
    sources.hashes().forEach((file, hash) -> hashes.put("./" + file, hash));
    unreachableChallenges(part).forEach(file -> hashes.remove("./" + file));
    return hashes;
  }

  /** Returns the files of the challenges that a part neither injects nor names, even indirectly. */
  private Set<Path> unreachableChallenges(Part part) {
    Set<Path> unused = new HashSet<>(filesByBeanName.values());
    try {
      Injector.beanClassesOf(part, mode).forEach(type -> unused.remove(sourceOf(type.getName())));
    } catch (UserError | InjectionException | ConfigurationException unknownBeans) {
      return Set.of();
    }
    // A class without a file of its own name may be declared in any of these files.
    if (!(ApplicationClasses.loader() instanceof ProjectClassLoader loader)
        || !loader.index().getKnownClasses().stream()
            .allMatch(type -> sources.hashes().containsKey(sourceOf(type.name().toString())))) {
      return Set.of();
    }
    Deque<Path> unread = new ArrayDeque<>(sources.hashes().keySet());
    unread.removeIf(file -> unused.contains(file) || !file.toString().endsWith(".java"));
    while (!unread.isEmpty()) {
      String text = FileSnapshot.readStart(project.root().resolve(unread.remove()));
      for (Path file : List.copyOf(unused)) {
        if (text.contains(String.valueOf(file.getFileName()).replace(".java", ""))) {
          unused.remove(file);
          unread.add(file);
        }
      }
    }
    return Set.copyOf(unused);
  }
}
