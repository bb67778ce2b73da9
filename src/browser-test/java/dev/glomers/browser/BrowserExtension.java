package dev.glomers.browser;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType.LaunchOptions;
import com.microsoft.playwright.Playwright;
import dev.glomers.Requires;
import dev.glomers.Tool;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Passes a new {@link Tab} to each parameter of that type, and closes the tab after the test.
 *
 * <p>The system property {@code browser} chooses the browser: {@code chromium}, which is the
 * default, or {@code firefox}. The browser must be installed, as if the test named it with {@link
 * Requires}. There is no choice for Safari, because Playwright drives only its own build of WebKit.
 */
final class BrowserExtension implements ExecutionCondition, ParameterResolver {
  private static final Namespace NAMESPACE = Namespace.create(BrowserExtension.class);

  /** Opens a parameter's tab in this browser, whichever browser the system property chooses. */
  @Target(ElementType.PARAMETER)
  @Retention(RetentionPolicy.RUNTIME)
  @interface In {
    Tool value();
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext test) {
    return Requires.Condition.evaluate(List.of(chosenBrowser()));
  }

  /** Makes a tab that is passed to a constructor belong to one test instead of the whole class. */
  @Override
  public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
    return ExtensionContextScope.TEST_METHOD;
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
    return parameter.getParameter().getType() == Tab.class;
  }

  @Override
  public Tab resolveParameter(ParameterContext parameter, ExtensionContext test) {
    // JUnit closes the values in a store when the store's context ends.
    Browsers browsers =
        test.getRoot()
            .getStore(NAMESPACE)
            .computeIfAbsent(Browsers.class, unused -> new Browsers(), Browsers.class);
    Tool browser = parameter.findAnnotation(In.class).map(In::value).orElse(chosenBrowser());
    Tab tab = browsers.openTab(browser);
    test.getStore(NAMESPACE).put(parameter.getParameter(), tab);
    return tab;
  }

  private static Tool chosenBrowser() {
    String name = System.getProperty("browser", "chromium");
    return switch (name) {
      case "chromium" -> Tool.CHROMIUM;
      case "firefox" -> Tool.FIREFOX;
      default ->
          throw new IllegalArgumentException("-Dbrowser must be chromium or firefox, not " + name);
    };
  }

  /** The running browsers, which the tests share. A browser starts when its first tab opens. */
  private static final class Browsers implements AutoCloseable {
    private final Playwright playwright =
        Playwright.create(
            new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    private final Map<Tool, Browser> running = new EnumMap<>(Tool.class);

    Tab openTab(Tool browser) {
      return new Tab(running.computeIfAbsent(browser, this::launch));
    }

    private Browser launch(Tool browser) {
      LaunchOptions options =
          new LaunchOptions().setExecutablePath(browser.executable().orElseThrow());
      if (browser == Tool.CHROMIUM) {
        return playwright.chromium().launch(options);
      }
      // This channel drives an ordinary Firefox, through WebDriver BiDi.
      options.setChannel("moz-firefox");
      // A scrollbar must take no room, as on a phone and in the Chromium that Playwright starts.
      options.setFirefoxUserPrefs(Map.of("ui.useOverlayScrollbars", 1));
      return playwright.firefox().launch(options);
    }

    @Override
    public void close() {
      playwright.close();
    }
  }
}
