package dev.glomers.sweep;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.support.error.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * One test of a part, with the name under which its results are reported. Most parts have a single
 * official test; some have a second test with other faults.
 *
 * @param name the part's name, such as {@code 6b-txn}. The name of a second test also lists its
 *     faults, as in {@code 6b-txn, partition}. Sweep lines store this name.
 * @param test one of the part's official tests, with the user's options applied
 */
public record TestCase(Part part, String name, OfficialTest test) {
  private static final String SEPARATOR = ", ";

  /** Returns a test case for each official test of the part, after applying the user's options. */
  public static List<TestCase> allOf(Part part, UnaryOperator<OfficialTest> applyOptions) {
    List<TestCase> testCases = new ArrayList<>();
    for (OfficialTest official : part.tests()) {
      OfficialTest test = applyOptions.apply(official);
      String faults = test.nemesis().isEmpty() ? "none" : String.join(",", test.nemesis());
      String name = testCases.isEmpty() ? part.name() : part.name() + SEPARATOR + faults;
      testCases.add(new TestCase(part, name, test));
    }
    return testCases;
  }

  /** Returns the test case that a sweep line names, with the part's unchanged official test. */
  public static TestCase named(String name) {
    int separator = name.indexOf(SEPARATOR);
    boolean isFirstTest = separator < 0;
    String partName = isFirstTest ? name : name.substring(0, separator);
    Parts parts = Parts.find();
    UserError.throwUnless(parts.names().contains(partName), "unknown part: " + partName);
    Part part = parts.get(partName);
    List<OfficialTest> tests = part.tests();
    return new TestCase(part, name, tests.get(isFirstTest ? 0 : tests.size() - 1));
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
