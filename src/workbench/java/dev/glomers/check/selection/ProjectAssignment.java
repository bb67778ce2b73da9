package dev.glomers.check.selection;

import dev.glomers.check.guess.Guess;
import dev.glomers.guest.jvm.JvmProgram;
import dev.glomers.output.terminal.CommandLayout;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.session.project.ProjectFile;
import dev.glomers.spec.ReplayCommand;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.files.FileSnapshot;
import dev.glomers.support.installation.CommandPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The programs that a project's {@code glomers.properties} names, or that have been guessed. */
record ProjectAssignment(Path root, TestSpec spec, Guess guess) implements Assignment {
  @Override
  public Optional<ProgramSettings> programOf(Part part) {
    return guess.programOf(part);
  }

  /** A program for several challenges loses a part whose probe fails, perhaps because of a bug. */
  @Override
  public List<String> describeCandidates(Part openPart) {
    List<String> lines = new ArrayList<>(guess.describeUnusedPrograms(openPart));
    if (guess.probedNodes().size() == 1) {
      TestSpec ofNode = spec.but().program(guess.probedNodes().get(0)).build();
      String command = ReplayCommand.formatCheck(ofNode, Course.numberOf(openPart));
      lines.add("If your program should answer this part's requests, see why it does not:");
      lines.addAll(CommandLayout.wrap("  ", command, Layout.current()));
    }
    return lines;
  }

  @Override
  public List<String> adviceOnMissingProgram(Part part) {
    List<String> sentences = new ArrayList<>(guess.problems());
    sentences.add(
        "Write one, or name it in %s, as in %s.go=<directory> or %2$s.bin=<file>."
            .formatted(ProjectFile.NAME, Course.numberOf(part)));
    return sentences;
  }

  /** A simulated module sees no file of this machine. See also {@link PartJudge}. */
  @Override
  public Optional<Inputs> inputsOf(Part part, ProgramSettings settings, NodesUnderTest nodes)
      throws IOException {
    Map<String, String> build = Map.of("its compiled program", nodes.buildHash().orElse(""));
    if (nodes instanceof NodesUnderTest.Simulated) {
      Map<String, String> values = Inputs.withVariables(build, nodes.relevantVariables());
      return Optional.of(new Inputs(values, FileSnapshot.EMPTY));
    }
    return Optional.of(
        nodes.buildHash().isPresent()
            ? Inputs.withEnvironment(build, settings.pathsInArguments())
            : inputsOfExecutable(settings));
  }

  @Override
  public Optional<Inputs> inputsWithoutBuild(ProgramSettings settings) throws IOException {
    UserProgram program = settings.program().orElseThrow();
    boolean isCompiled = program.isSource() || JvmProgram.at(program.path()).isPresent();
    return isCompiled ? Optional.empty() : Optional.of(inputsOfExecutable(settings));
  }

  /**
   * Of a program that Glomers has not compiled, nothing says which files it reads, so all files of
   * the project count.
   */
  private Inputs inputsOfExecutable(ProgramSettings settings) throws IOException {
    List<Path> paths = new ArrayList<>(settings.pathsInArguments());
    Path program = settings.program().orElseThrow().path();
    paths.add(CommandPath.find(program).orElse(program).toAbsolutePath().normalize());
    paths.add(root);
    return Inputs.withEnvironment(Map.of(), paths);
  }
}
