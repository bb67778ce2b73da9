package dev.glomers.guest.wasm.engine;

import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An installation of Node.js, whose V8 executes the modules.
 *
 * @param program the executable, or its name on the PATH
 */
public record NodeJs(String program, int majorVersion) {
  /**
   * If this system property is true, V8 does not optimize a module. The tests set it, because their
   * engines end long before the optimized code has repaid its compilation.
   */
  public static final String SKIP_OPTIMIZATION = "dev.glomers.skip-wasm-optimization";

  private static final String PROGRAM = "node";
  private static final int OLDEST_VERSION = 18;

  /** The only version in which stack switching exists but has to be enabled. */
  private static final int VERSION_WITH_OPTIONAL_JSPI = 24;

  /**
   * A test is too short to repay the optimizations that enlarge the code. Inlining also makes each
   * new guest collect its own profile of calls. These options must be on the command line, because
   * V8 crashes if a running script sets them.
   */
  private static final List<String> TUNING_OPTIONS =
      List.of("--no-wasm-inlining", "--no-wasm-loop-unrolling", "--no-wasm-loop-peeling");

  // Node.js does not start with an option that it lacks, so only the known versions are tuned.
  private static final int FIRST_TUNED_VERSION = 20;
  private static final int LAST_TUNED_VERSION = 26;

  private static final Pattern VERSION = Pattern.compile("v(\\d{1,4})\\.");

  /**
   * Finds Node.js on the PATH.
   *
   * @throws UserError if it is missing or too old
   */
  public static NodeJs find() {
    Matcher version = VERSION.matcher(askForVersion());
    int majorVersion = version.lookingAt() ? Integer.parseInt(version.group(1)) : 0;
    if (majorVersion < OLDEST_VERSION) {
      throw new UserError(
          "simulating a WebAssembly module needs Node.js %d or later on the PATH: install it from"
                  .formatted(OLDEST_VERSION)
              + " https://nodejs.org, or with brew install node");
    }
    return new NodeJs(PROGRAM, majorVersion);
  }

  /** Throws a {@link UserError} unless this version can give each thread of a guest a stack. */
  public void requireThreads() {
    UserError.throwUnless(
        majorVersion >= VERSION_WITH_OPTIONAL_JSPI,
        ("simulating a node with threads needs Node.js %d or later, and the PATH has %d: install it"
                + " from https://nodejs.org, or with brew install node")
            .formatted(VERSION_WITH_OPTIONAL_JSPI, majorVersion));
  }

  /** Returns the output of {@code node --version}, or an empty string if it cannot run. */
  private static String askForVersion() {
    try {
      Process process = withoutUserOptions(List.of(PROGRAM, "--version")).start();
      return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException notInstalled) {
      return "";
    }
  }

  /** Returns the command that runs a script. */
  ProcessBuilder command(Path script, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(program, "--no-warnings"));
    if (majorVersion == VERSION_WITH_OPTIONAL_JSPI) {
      command.add("--experimental-wasm-jspi");
    }
    if (majorVersion >= FIRST_TUNED_VERSION && majorVersion <= LAST_TUNED_VERSION) {
      command.addAll(TUNING_OPTIONS);
    }
    if (Boolean.getBoolean(SKIP_OPTIMIZATION)) {
      command.add("--liftoff-only");
    }
    command.add(script.toString());
    command.addAll(arguments);
    return withoutUserOptions(command);
  }

  /** The user's options could preload scripts that write to the engine's stdout. */
  private static ProcessBuilder withoutUserOptions(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().remove("NODE_OPTIONS");
    return builder;
  }
}
