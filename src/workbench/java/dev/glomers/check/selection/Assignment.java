package dev.glomers.check.selection;

import dev.glomers.part.Part;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.session.project.ProgramSettings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Assigns a program to each part. The default methods describe a program of the command line. */
interface Assignment {
  Optional<ProgramSettings> programOf(Part part);

  /** Returns the present inputs of a built program, if they are known. Any thread may ask. */
  default Optional<Inputs> inputsOf(Part part, ProgramSettings program, NodesUnderTest nodes)
      throws IOException {
    return Optional.empty();
  }

  /** Returns the present inputs of real processes, unless only a compiler could tell them. */
  default Optional<Inputs> inputsWithoutBuild(ProgramSettings program) throws IOException {
    return Optional.empty();
  }

  /** Returns lines that show how to give a part without a program one of the project's. */
  default List<String> describeCandidates(Part part) {
    return List.of();
  }

  /** Returns sentences that tell the user how to give a part a program. */
  default List<String> adviceOnMissingProgram(Part part) {
    return List.of();
  }
}
