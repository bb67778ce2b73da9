package dev.glomers.guest.wasm.engine;

import dev.glomers.guest.Quotes;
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
 * @param tuning options that only make V8 faster, and that this installation has accepted
 */
public record NodeJs(String program, int majorVersion, List<String> tuning) {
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

  private static final Pattern VERSION = Pattern.compile("(?m)^v(\\d{1,4})\\.");

  /**
   * Finds Node.js on the PATH.
   *
   * @throws UserError if it is missing, is too old, or does not start
   */
  public static NodeJs find() {
    return of(PROGRAM);
  }

  /** Examines one executable. Node.js refuses an option that it lacks, and then runs untuned. */
  public static NodeJs of(String program) {
    List<String> tuning = new ArrayList<>(TUNING_OPTIONS);
    if (Boolean.getBoolean(SKIP_OPTIMIZATION)) {
      tuning.add("--liftoff-only");
    }
    String answer = askForVersion(program, tuning);
    if (!VERSION.matcher(answer).find()) {
      tuning.clear();
      answer = askForVersion(program, tuning);
    }
    Matcher version = VERSION.matcher(answer);
    boolean hasVersion = version.find();
    if (!hasVersion && !answer.isEmpty()) {
      throw new UserError("Node.js does not start: " + Quotes.abbreviate(answer));
    }
    int majorVersion = hasVersion ? Integer.parseInt(version.group(1)) : 0;
    if (majorVersion < OLDEST_VERSION) {
      throw new UserError(
          "simulating a WebAssembly module needs Node.js %d or later on the PATH: install it from"
                  .formatted(OLDEST_VERSION)
              + " https://nodejs.org, or with brew install node");
    }
    return new NodeJs(program, majorVersion, List.copyOf(tuning));
  }

  /** Throws a {@link UserError} unless this version can give each thread of a guest a stack. */
  public void requireThreads() {
    UserError.throwUnless(
        majorVersion >= VERSION_WITH_OPTIONAL_JSPI,
        ("simulating a node with threads needs Node.js %d or later, and the PATH has %d: install it"
                + " from https://nodejs.org, or with brew install node")
            .formatted(VERSION_WITH_OPTIONAL_JSPI, majorVersion));
  }

  /** Returns all output of {@code node --version}, or an empty string if there is no program. */
  private static String askForVersion(String program, List<String> options) {
    List<String> command = new ArrayList<>(List.of(program));
    command.addAll(options);
    command.add("--version");
    try {
      Process process = withoutUserOptions(command).redirectErrorStream(true).start();
      return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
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
    command.addAll(tuning);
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
