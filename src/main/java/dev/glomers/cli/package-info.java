/**
 * The {@code glomers} command line.
 *
 * <p>{@link dev.glomers.cli.CommandApplication} runs a command line, and {@code Glomers} lists the
 * subcommands. Each {@code *Command} class is one picocli subcommand; begin with {@code
 * SimulateCommand}. The {@code *Options}, {@code *Option} and {@code *Argument} classes are picocli
 * mixins, which hold only parsed arguments. The state of a running command lives in objects that
 * the command creates, such as {@code SweepRunner} and {@code ProcessTestRunner}.
 *
 * <p>{@code HelpPage} lays out {@code --help}, and {@code OptionGroup} assigns each option to a
 * heading there.
 *
 * <p>A <em>part</em> is one stage of a challenge, such as 3d, and has an official test. A
 * <em>sweep</em> runs one test with many seeds. <em>Shrinking</em> searches for a smaller test that
 * fails in the same way.
 */
package dev.glomers.cli;
