package dev.glomers.cli;

import static dev.glomers.manual.LineWrapper.wrap;
import static java.util.stream.Collectors.joining;

import dev.glomers.part.TestOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Renders picocli's model of the commands as Markdown for the manual. An option is <em>shared</em>
 * if several commands describe it identically. A shared option is rendered once, not per command.
 */
final class CommandMarkdown {
  /**
   * Matches the text that belongs in code font: an option, an environment variable, a quoted value,
   * a command, or a word that contains a placeholder. Markdown would take a placeholder for HTML.
   */
  private static final Pattern CODE =
      Pattern.compile(
          "(?<![\\w-])(--[a-z-]*|-[a-z]\\b|[A-Z]+_[A-Z_]+|MAELSTROM|'[^']+'(?!\\w)|store/"
              + "|(glomers (parts|simulate)|maelstrom test)\\b( --json)?|\\S*<\\w+>(\\.\\w+)?)");

  private final List<CommandSpec> commands = CommandModel.commands();
  private final List<CommandSpec> subcommands = commands.subList(1, commands.size());

  /** Returns a section for each subcommand, with its summary and the options that only it has. */
  String commandSections() {
    return subcommands.stream().map(this::commandSection).collect(joining());
  }

  /** Returns the list of a group's options. Every command that has the group must share them. */
  String groupList(OptionGroup group) {
    return subcommands.stream()
        .flatMap(command -> group.optionsIn(command).stream())
        .map(option -> item(option, ""))
        .distinct()
        .collect(joining());
  }

  /**
   * Returns the root command's options, and the shared options other than test and fault options.
   */
  String otherSharedList() {
    Set<String> items = new LinkedHashSet<>();
    for (CommandSpec command : commands) {
      for (OptionSpec option : visibleOptions(command)) {
        if ((isShared(option) || command.parent() == null) && !isTestOrFaultOption(option)) {
          List<CommandSpec> takers = commandsThatTake(option);
          String names = takers.stream().map(taker -> code(taker.name())).collect(joining(", "));
          items.add(item(option, " (" + (takers.equals(commands) ? "all commands" : names) + ")"));
        }
      }
    }
    return String.join("", items);
  }

  private String commandSection(CommandSpec command) {
    List<String> blocks = new ArrayList<>();
    blocks.add("## " + command.qualifiedName());
    blocks.add(code(String.join(" ", command.usageMessage().customSynopsis())));
    blocks.add(paragraph(command.usageMessage().description()[0]));

    StringBuilder items = new StringBuilder();
    for (ArgSpec argument : command.positionalParameters()) {
      items.append(item(code(argument.paramLabel()), argument));
    }
    for (OptionSpec option : visibleOptions(command)) {
      items.append(isShared(option) ? "" : item(option, ""));
    }
    blocks.add(items.toString().strip());
    blocks.removeIf(String::isEmpty);
    return String.join("\n\n", blocks) + "\n\n";
  }

  private static List<OptionSpec> visibleOptions(CommandSpec command) {
    return OptionGroup.of(command).stream()
        .flatMap(group -> group.optionsIn(command).stream())
        .toList();
  }

  private static boolean isTestOrFaultOption(OptionSpec option) {
    return option.userObject() instanceof TestOption;
  }

  private boolean isShared(OptionSpec option) {
    return commandsThatTake(option).size() > 1;
  }

  /** Returns the commands that have an option with the same name and the same description. */
  private List<CommandSpec> commandsThatTake(OptionSpec option) {
    return commands.stream()
        .filter(
            command -> {
              OptionSpec namesake = command.findOption(option.longestName());
              return namesake != null
                  && Arrays.equals(namesake.description(), option.description());
            })
        .toList();
  }

  private static String item(OptionSpec option, String suffix) {
    return item(code(HelpPage.usage(option)) + suffix, option);
  }

  private static String item(String term, ArgSpec argument) {
    String description = markCode(String.join(" ", argument.description()));
    return wrap("- " + term + ": " + description, "  ") + "\n";
  }

  private static String paragraph(String text) {
    return wrap(markCode(text), "");
  }

  private static String code(String text) {
    return "`" + text + "`";
  }

  private static String markCode(String text) {
    return CODE.matcher(text).replaceAll(match -> code(match.group().replace("'", "")));
  }
}
