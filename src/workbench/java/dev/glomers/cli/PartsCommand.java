package dev.glomers.cli;

import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.spec.PartSelector;
import java.util.List;
import picocli.CommandLine.Command;

/** The command {@code glomers parts}, which lists each part with the challenge that solves it. */
@Command(
    name = "parts",
    customSynopsis = "glomers parts [options]",
    description = {
      "List the parts and the solution that each runs.",
      "A part is one stage of a challenge, such as 3d-broadcast."
    },
    footer = "glomers parts")
final class PartsCommand implements Runnable {

  @Override
  public void run() {
    Console out = Console.stdout();
    List<Part> parts = Parts.find().matching(PartSelector.ALL);
    int nameWidth = parts.stream().mapToInt(part -> Layout.columns(part.name())).max().orElse(1);
    for (Part part : parts) {
      String padding = " ".repeat(nameWidth - Layout.columns(part.name()));
      Layout.current().item(part.name() + padding + "  " + part.challenge()).forEach(out::println);
    }
  }
}
