package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.session.project.Starter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the short runs of {@code glomers check} change no verdict on real processes. */
@Tag("long")
@Requires(Tool.PYTHON)
class RealProcessCheckIT {
  /** A broadcast node that sends each new value once. Its placeholders add behaviors. */
  @SuppressWarnings("InlineFormatString") // The program is too long to stand inside a method.
  private static final String NODE =
      """
      #!/usr/bin/env python3
      import asyncio
      from node import Node

      async def main():
          node = await Node.init()
          values, options = [], set()

          def send_all(kind="gossip", messages=values):
              for peer in node.node_ids:
                  if peer != node.id:
                      node.send(peer, {"type": kind, "messages": messages})

          async def repair():
              send_all()

          @node.on("topology")
          async def topology(request):
              node.reply(request, {"type": "topology_ok"})

          @node.on("broadcast")
          async def broadcast(request):
              values.append(request.body["message"])
              send_all(messages=values[-1:])
              node.reply(request, {"type": "broadcast_ok"})

          @node.on("gossip")
          async def gossip(request):
              values.extend(set(request.body["messages"]) - set(values))

          @node.on("read")
          async def read(request):
              node.reply(request, {"type": "read_ok", "messages": values})
              if "repair on read" in options:
                  send_all()

          %s
          await node.run()

      %s
      asyncio.run(main())
      """;

  @TempDir Path directory;

  /** The code that the node runs before it reads its first message. */
  private String startUp = "";

  private String check3c(String behavior, int expectedStatus) throws Exception {
    Path project = directory.resolve("project");
    Starter.PYTHON.writeTo(project);
    Files.writeString(project.resolve("broadcast.py"), NODE.formatted(behavior, startUp));
    Shell.Result result =
        new Shell(directory, Map.of())
            .run("", "sh", "-c", "cd project && exec \"$0\" check 3c 2>&1", Shell.GLOMERS);
    assertThat(result.status()).as(result.out()).isEqualTo(expectedStatus);
    return InProcess.unwrapped(result.out());
  }

  @Test
  void lossIsShownOnlyAfterTheFullRecovery() throws Exception {
    assertThat(check3c("pass", 1))
        .containsSubsequence("a run with 1 s to recover", "3c-broadcast FAILED")
        .contains("DROPPED")
        .doesNotContain("Provisional");
  }

  @Test
  void nodeThatRepairsOnlyEveryEightSecondsPasses() throws Exception {
    assertThat(check3c("node.every(8, repair)", 0))
        .containsSubsequence("a run with 1 s to recover", "3c-broadcast passed")
        .doesNotContain("Provisional", "DROPPED");
  }

  @Test
  void nodeThatComputesForASecondAtItsStartPasses() throws Exception {

    startUp = "import time\nwhile time.process_time() < 1.2: pass";

    assertThat(check3c("node.every(0.5, repair)", 0)).contains("3c-broadcast passed");
  }

  @Test
  void nodeThatRepairsOnlyWhenItIsReadStillFails() throws Exception {
    assertThat(check3c("options.add('repair on read')", 1)).contains("3c-broadcast FAILED");
  }
}
