package dev.glomers.session.check.selection;

import dev.glomers.part.Part;
import dev.glomers.part.Solution;
import dev.glomers.runtime.Challenge;
import dev.glomers.session.beans.BeanProject;
import dev.glomers.session.beans.Fingerprint;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.session.project.ProjectSources;
import dev.glomers.simulation.injection.Injector;
import dev.glomers.simulation.injection.resolution.InjectionException;
import dev.glomers.support.error.UserError;
import dev.glomers.support.index.ClassIndex;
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

/** The beans that the configuration of a Quarkus project selects for its parts. */
final class BeanAssignment extends RememberingAssignment {
  private final BeanProject project;
  private final Fingerprint sources;
  private final StartMode mode;

  /** The source file of each challenge, relative to the project's root. */
  private final Map<String, Path> filesByBeanName = new HashMap<>();

  /** A part that runs each of the programs that have been looked up. */
  private final Map<ProgramSettings, Part> partsByProgram = new HashMap<>();

  private final Map<ProgramSettings, String> hashes = new HashMap<>();

  /**
   * Creates the assignment of the classes that the calling thread sees.
   *
   * @param sources the project's files as they were before these classes were compiled
   */
  BeanAssignment(
      BeanProject project,
      Fingerprint sources,
      StartMode mode,
      RememberedPasses passes,
      List<Part> course) {
    super(passes, course);
    this.project = project;
    this.sources = sources;
    this.mode = mode;
    for (Class<?> type : ClassIndex.annotatedBy(Named.class)) {
      Path file = sourceOf(type);
      if (Challenge.class.isAssignableFrom(type) && sources.hashes().containsKey(file)) {
        filesByBeanName.put(type.getAnnotation(Named.class).value(), file);
      }
    }
  }

  private Path sourceOf(Class<?> type) {
    String name = type.getNestHost().getName().replace('.', '/') + ".java";
    return project.root().relativize(project.javaSources().resolve(name));
  }

  /** A part whose challenge does not exist has settings too, so that its test reports the name. */
  @Override
  public Optional<ProgramSettings> programOf(Part part) {
    if (part.challenge().equals(Solution.NO_CHALLENGE)) {
      return Optional.empty();
    }
    Path file = filesByBeanName.get(part.challenge());
    if (file == null) {
      return Optional.of(ProgramSettings.ofJavaSolution(project.root()));
    }
    ProgramSettings program = ProgramSettings.ofBean(project.root(), project.root().resolve(file));
    partsByProgram.put(program, part);
    return Optional.of(program);
  }

  @Override
  public List<String> adviceOnMissingProgram(Part part) {
    return List.of(
        "Select a bean for it in application.properties: %" + part + ".glomers.challenge=<name>");
  }

  @Override
  String sourcesHash(ProgramSettings program) {
    return hashes.computeIfAbsent(program, this::computeHash);
  }

  /**
   * Covers all inputs, except the files of challenges that the program neither injects nor names.
   */
  private String computeHash(ProgramSettings program) {
    Set<Path> unused = new HashSet<>(filesByBeanName.values());
    Part part = partsByProgram.get(program);
    try {
      if (part == null) {
        unused.clear();
      } else {
        Injector.beanClassesOf(part, mode).forEach(type -> unused.remove(sourceOf(type)));
      }
    } catch (UserError | InjectionException | ConfigurationException unknownBeans) {
      unused.clear();
    }
    Deque<Path> unread = new ArrayDeque<>(sources.hashes().keySet());
    unread.removeIf(file -> unused.contains(file) || !file.toString().endsWith(".java"));
    while (!unread.isEmpty()) {
      String text = ProjectSources.readStart(project.root().resolve(unread.remove()));
      for (Path file : List.copyOf(unused)) {
        if (text.contains(String.valueOf(file.getFileName()).replace(".java", ""))) {
          unused.remove(file);
          unread.add(file);
        }
      }
    }
    return sources.hashWithout(unused);
  }

  @Override
  boolean hasChanged(ProgramSettings program) throws IOException {
    return !Fingerprint.ofRun(project.root()).equals(sources);
  }
}
