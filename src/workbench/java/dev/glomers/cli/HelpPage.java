package dev.glomers.cli;

import dev.glomers.output.terminal.CommandLayout;
import dev.glomers.output.terminal.Layout;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi.Text;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.Column.Overflow;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * The output of {@code --help} for one command: its synopsis, description, subcommands or
 * arguments, {@linkplain OptionGroup groups of options}, and examples. Each line of a command's
 * {@code footer} is one example.
 */
final class HelpPage {
  private static final int INDENT = 2;

  /** The width of the column of names. A longer name moves its description to the next line. */
  private static final int NAME_COLUMN_WIDTH = 26;

  private final Layout layout = Layout.current().forProse();
  private final Help help;
  private final CommandSpec command;
  private final StringBuilder page = new StringBuilder();

  private HelpPage(Help help) {
    this.help = help;
    this.command = help.commandSpec();
  }

  /** Makes a command and all its subcommands use this layout instead of picocli's default. */
  static void install(CommandLine root) {
    root.setHelpSectionKeys(List.of("page"));
    root.setHelpSectionMap(Map.of("page", help -> new HelpPage(help).render()));
  }

  /** Returns an option as users type it, such as {@code -w, --workload <name>}. */
  static String usage(OptionSpec option) {
    return String.join(", ", option.names()) + valueLabel(option);
  }

  private static String valueLabel(OptionSpec option) {
    if (option.arity().max() == 0) {
      return "";
    }
    return " " + option.paramLabel() + (option.splitRegex().isEmpty() ? "" : ",...");
  }

  private String render() {
    page.append(help.createHeading("@|bold Usage:|@ ")).append(help.customSynopsis());
    for (String paragraph : command.usageMessage().description()) {
      page.append(System.lineSeparator());
      appendParagraph(paragraph, 0);
    }
    appendSubcommands();
    appendArguments();
    OptionGroup.of(command).forEach(this::appendOptions);
    appendHeading("Examples");
    for (String example : command.usageMessage().footer()) {
      for (String line : CommandLayout.wrap(" ".repeat(INDENT), example, layout)) {
        page.append(line).append(System.lineSeparator());
      }
    }
    return page.toString();
  }

  private void appendSubcommands() {
    CommandGroup previous = null;
    for (CommandLine subcommand : command.subcommands().values()) {
      CommandGroup group = CommandGroup.of(subcommand.getCommandName());
      if (group != previous) {
        appendHeading(group.heading());
        previous = group;
      }
      String summary = subcommand.getCommandSpec().usageMessage().description()[0];
      appendRow(help.colorScheme().optionText(subcommand.getCommandName()), summary);
    }
  }

  private void appendArguments() {
    if (command.positionalParameters().isEmpty()) {
      return;
    }
    appendHeading("Arguments");
    for (PositionalParamSpec argument : command.positionalParameters()) {
      appendRow(help.colorScheme().parameterText(argument.paramLabel()), argument.description());
    }
  }

  private void appendOptions(OptionGroup group) {
    appendHeading(group.heading());
    String note = group.noteIn(command);
    if (!note.isEmpty()) {
      appendParagraph(note, INDENT);
      page.append(System.lineSeparator());
    }
    for (OptionSpec option : group.optionsIn(command)) {
      appendRow(help.colorScheme().optionText(usage(option)), option.description());
    }
  }

  private void appendHeading(String heading) {
    page.append(help.createHeading("%n@|bold " + heading + ":|@%n"));
  }

  private void appendParagraph(String text, int indent) {
    TextTable table = newTable(new Column(layout.width(), indent, Overflow.WRAP));
    table.addRowValues(text);
    page.append(table);
  }

  private void appendRow(Text name, String... description) {
    int descriptionWidth = layout.width() - NAME_COLUMN_WIDTH;
    TextTable table =
        newTable(
            new Column(NAME_COLUMN_WIDTH, INDENT, Overflow.SPAN),
            new Column(descriptionWidth, INDENT, Overflow.WRAP));
    table.addRowValues(name, help.colorScheme().text(String.join(" ", description)));
    page.append(table);
  }

  private TextTable newTable(Column... columns) {
    TextTable table = TextTable.forColumns(help.colorScheme(), columns);
    table.indentWrappedLines = 0;
    return table;
  }
}
