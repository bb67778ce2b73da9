package dev.glomers.cli;

import dev.glomers.support.error.UserError;
import java.util.List;
import picocli.CommandLine.Option;

/**
 * The hidden options that Maelstrom inherits from Jepsen and that have no use here. They are parsed
 * so that users can paste a Maelstrom command line. Options for SSH and for the format of
 * Maelstrom's log are ignored. Options that would change the test are rejected with an explanation.
 */
final class JepsenOptions {
  @Option(
      names = {"--no-ssh", "--strict-host-key-checking", "--logging-json"},
      hidden = true)
  boolean[] ignoredFlags = {};

  @Option(
      names = {"--username", "--password", "--ssh-private-key"},
      hidden = true)
  List<String> ignoredValues = List.of();

  @Option(names = "--leave-db-running", hidden = true)
  boolean leaveDbRunning;

  void rejectUnsupported() {
    UserError.throwUnless(
        !leaveDbRunning, "--leave-db-running is not supported: nodes always end with the test");
  }
}
