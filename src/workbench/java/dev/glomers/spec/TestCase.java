package dev.glomers.spec;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.support.error.UserError;
import java.util.ArrayList;
import java.util.List;

/**
 * One test of one part, ready to run: a {@link TestSpec} that has been applied to one of the part's
 * official tests. Most parts have a single official test; some have a second test with other
 * faults.
 *
 * @param spec the value from which this test was made, with the full name of the part and
 *     {@linkplain TestSpec#withOutsideSettings every setting} that a replay needs
 * @param part the part, with the properties of the spec
 * @param name the part's name, such as {@code 6b-txn}. The name of a second test also lists its
 *     faults, as in {@code 6b-txn, partition}. Sweep lines store this name.
 * @param test the official test, with the options of the spec
 */
public record TestCase(TestSpec spec, Part part, String name, OfficialTest test) {
  private static final String SEPARATOR = ", ";

  /** Returns a test case for each official test of a part that the spec selects. */
  public static List<TestCase> allOf(TestSpec spec, Part part) {
    TestSpec ofPart = spec.isWorkload() ? spec : spec.but().part(part.name()).build();
    List<TestCase> testCases = new ArrayList<>();
    for (OfficialTest official : part.tests()) {
      OfficialTest test = spec.applyOptionsTo(official);
      String faults = test.nemesis().isEmpty() ? "none" : String.join(",", test.nemesis());
      String name = testCases.isEmpty() ? part.name() : part.name() + SEPARATOR + faults;
      testCases.add(new TestCase(ofPart.withOutsideSettings(part), part, name, test));
    }
    return testCases;
  }

  /**
   * Returns the test case of a stored result, which is only reported and never run. The spec is not
   * applied, because the result may come from a machine with another configuration.
   */
  public static TestCase ofStoredResult(TestSpec spec, String name) {
    int separator = name.indexOf(SEPARATOR);
    boolean isFirstTest = separator < 0;
    String partName = isFirstTest ? name : name.substring(0, separator);
    Parts parts = Parts.find();
    UserError.throwUnless(parts.names().contains(partName), "unknown part: " + partName);
    Part part = parts.get(partName);
    List<OfficialTest> tests = part.tests();
    return new TestCase(spec, part, name, tests.get(isFirstTest ? 0 : tests.size() - 1));
  }

  /** Returns the shell command that reproduces the run of a seed. */
  public String replayCommand(long seed) {
    return ReplayCommand.format(spec.but().seed(seed).build());
  }

  /**
   * Returns the suffix that distinguishes this test's output files from those of the command's
   * other tests, or an empty string if there is no other test.
   *
   * @param severalParts whether the command may test other parts too
   */
  public String fileSuffix(boolean severalParts) {
    return severalParts || part.tests().size() > 1 ? "-" + name.replace(SEPARATOR, "-") : "";
  }
}
