package dev.glomers.session.check.selection;

import dev.glomers.part.Part;
import dev.glomers.session.project.ProgramSettings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Assigns a program to each part, and says what earlier checks know about that program. The default
 * methods describe a program of the command line, about which nothing is remembered.
 */
interface Assignment {
  Optional<ProgramSettings> programOf(Part part);

  /** Makes a further, slower search for the programs of the parts that have none. */
  default void searchMissing() throws IOException {}

  /** Returns lines that show how to give an unsolved part another program of the project. */
  default List<String> describeOtherPrograms(Part part) {
    return List.of();
  }

  /** Returns sentences that tell the user how to give a part a program. */
  default List<String> adviceOnMissingProgram(Part part) {
    return List.of();
  }

  /** Returns the last pass of a part, for display. */
  default Optional<ResultOfBuild> findLastPass(Part part) {
    return Optional.empty();
  }

  /** Returns whether the check accepts a part's last pass without building the program. */
  default boolean maySkip(Part part) {
    return false;
  }

  /** Returns whether the user has edited the program since it failed this part. */
  default boolean isBeingWorkedOn(Part part) {
    return false;
  }

  /** Returns the finder of the passes that the check accepts after a build. */
  default BuildPipeline.PassFinder passes() {
    return BuildPipeline.PassFinder.NONE;
  }

  /** Records a result for later checks. */
  default void record(Part part, ResultOfBuild tested) throws IOException {}
}
