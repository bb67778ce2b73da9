/**
 * The commands and options of {@code glomers}. A command reads its options into a {@link
 * dev.glomers.spec.TestSpec} and a record of settings, and hands both to a session, which does the
 * work; see {@link dev.glomers.session}. No other package depends on picocli.
 *
 * <p>Begin with {@link dev.glomers.cli.SimulateCommand}. Each {@code *Command} class is one picocli
 * subcommand, {@link dev.glomers.cli.Glomers} lists them, and {@link
 * dev.glomers.cli.CommandApplication} dispatches to them. The {@code *Options} and {@code *Option}
 * classes are picocli mixins: groups of options that several commands share, or that need
 * validation of their own. {@link dev.glomers.cli.HelpPage} lays out {@code --help}.
 *
 * <p>To add an option:
 *
 * <ul>
 *   <li>If it changes the test, as {@code --rate} does, declare it in {@link
 *       dev.glomers.part.TestOption}, and let {@code ShippedReferenceTest} list its name. All
 *       commands, saved failures and addresses then have it.
 *   <li>Otherwise add a field to the command, and a component to the {@code Settings} of the
 *       command's session. {@link dev.glomers.cli.OptionGroup.InGroup} chooses the option's heading
 *       in the help.
 * </ul>
 */
package dev.glomers.cli;
