package dev.glomers.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A browser tab in which a test operates the visualizer, driven by Playwright. {@link
 * BrowserExtension} opens and closes it. Closing the tab fails the test if any script in it has
 * thrown an error.
 */
final class Tab implements AutoCloseable {
  static final Path VISUALIZER_FILE = Path.of("target/glomers.html");

  /** The limit for every wait. It is generous because only a failing test waits this long. */
  private static final int TIMEOUT_MILLIS = 90_000;

  final Page page;
  private final List<String> scriptErrors = new ArrayList<>();

  Tab(Browser browser) {
    page = browser.newPage();
    page.setDefaultTimeout(TIMEOUT_MILLIS);
    PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT_MILLIS);
    page.onPageError(scriptErrors::add);
  }

  /**
   * Opens a run and waits until its verdict appears.
   *
   * @param link a full URL, or a fragment starting with "part=" that is opened in the built file
   */
  void open(String link) {
    page.navigate("about:blank");
    page.navigate(link.startsWith("part=") ? VISUALIZER_FILE.toUri() + "#" + link : link);
    awaitVerdict();
  }

  /** Opens another run of the loaded visualizer, which is faster than {@link #open}. */
  void switchTo(String fragment) {
    // In Firefox, page.navigate can wait forever if only the fragment changes.
    page.evaluate("fragment => { location.hash = fragment }", fragment);
    page.waitForFunction(
        "part => view.run?.isWhole && view.run.setting.part === part",
        fragment.replaceFirst(".*part=([^&]+).*", "$1"));
  }

  /**
   * Returns the beginning of each visible element that extends beyond the side of the screen, or
   * hides a part of its content to the side. The cards of the nodes are not examined.
   */
  List<?> clippedElements() {
    String script =
        """
        elements => elements.filter(element => {
          const box = element.getBoundingClientRect();
          const hides = getComputedStyle(element).overflowX !== "visible" && element.scrollWidth > element.clientWidth + 1;
          return box.width > 0 && (box.left < 0 || box.right > innerWidth || hides);
        }).map(element => element.outerHTML.slice(0, 100))
        """;
    // The shade over the diagram's future is clipped on purpose, and an input scrolls its text.
    return (List<?>)
        Objects.requireNonNull(
            page.locator("body *:not(.node *, #spacetime, #future, input)").evaluateAll(script));
  }

  /** Waits until the run has finished, which a downward arrow beside the verdict indicates. */
  private void awaitVerdict() {
    assertShows("#verdict", "\u2193");
  }

  Locator node(String id) {
    return page.locator(".node[name=" + id + "]");
  }

  void press(String... keys) {
    Stream.of(keys).forEach(page.keyboard()::press);
  }

  /** Asserts that the element is, or soon becomes, visible and contains all the given texts. */
  void assertShows(String selector, String... texts) {
    assertThat(page.locator(selector)).isVisible();
    Stream.of(texts).forEach(assertThat(page.locator(selector))::containsText);
  }

  /** Clicks a button, and returns the text that the button copies to the clipboard. */
  String clickAndReadClipboard(String button) {
    page.evaluate("() => { navigator.clipboard.writeText = text => window.copied = text }");
    page.click(button);
    return String.valueOf(page.evaluate("window.copied"));
  }

  /** Returns the run's events and result and the displayed time, as a value to compare. */
  Object runSnapshot() {
    awaitVerdict();
    return Objects.requireNonNull(
        page.evaluate("JSON.stringify([view.now, view.index, view.run.result, view.run.events])"));
  }

  @Override
  public void close() {
    page.close();
    assertEquals(List.of(), scriptErrors);
  }
}
