package dev.glomers.session.course;

import dev.glomers.part.Figures;
import java.util.List;

/**
 * What the course says about one part.
 *
 * @param number the number of the part, such as {@code 3d}
 * @param title the title of the part, such as {@code Efficient broadcast}
 * @param task a few sentences that say what the part asks
 * @param hints the hints of the part's steps, from the faintest to the plainest
 * @param hintsForBeans the same without the hints about the work that the runtime does for a bean
 * @param page the path of the walkthrough, relative to the root of the project or package
 * @param textbook the figures of the textbook solution in the part's official test
 */
public record Lesson(
    String number,
    String title,
    String task,
    List<String> hints,
    List<String> hintsForBeans,
    String page,
    Figures textbook) {
  /** Returns the number of the part's challenge, such as {@code 3} for part 3d. */
  public String challenge() {
    return number.substring(0, 1);
  }
}
