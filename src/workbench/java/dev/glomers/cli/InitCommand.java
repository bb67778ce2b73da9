package dev.glomers.cli;

import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.session.beans.BeanProject;
import dev.glomers.session.beans.BundledLibrary;
import dev.glomers.session.project.Starter;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.error.UserError;
import dev.glomers.support.installation.Installation;
import dev.glomers.support.text.ShellWords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code glomers init}, which writes a starter project. */
@Command(
    name = "init",
    customSynopsis = "glomers init <quarkus|go|rust|java|python> [<directory>]",
    description = {
      "Start a project in which you solve the challenges.",
      "The project has an unsolved program for each challenge. With quarkus, these are CDI beans,"
          + " which need only a JDK and run in the simulator. The other projects contain the"
          + " protocol's plumbing too. No file is ever overwritten."
    },
    footer = {"glomers init quarkus my-nodes", "glomers init go", "glomers init quarkus --upgrade"})
final class InitCommand implements Callable<Integer> {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "<language>",
      completionCandidates = Languages.class,
      description = "The kind of project: quarkus, go, rust, java or python.")
  String language = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "<directory>",
      description = "The project's directory, which is created. Default: the working directory.")
  Path directory = Path.of("");

  @Option(
      names = "--upgrade",
      description =
          "Only replace the Glomers library in a Quarkus project with the one of this command.")
  boolean upgrade;

  @Override
  public Integer call() throws IOException {
    Starter starter =
        Stream.of(Starter.values())
            .filter(each -> each.language().equalsIgnoreCase(language))
            .findFirst()
            .orElseThrow(
                () ->
                    new UserError(
                        (language.isEmpty() ? "missing language" : "no starter for " + language)
                            + ": choose one of "
                            + String.join(", ", new Languages())));
    Console out = Console.stdout();
    if (upgrade) {
      UserError.throwUnless(starter == Starter.QUARKUS, "--upgrade applies only to quarkus");
      out.println("The project now has the library " + upgradeLibrary() + ".");
      out.println("Even beans that still compile may need the steps in the changelog:");
      out.println("  " + Installation.find().locate("src/docs/changelog.md"));
      return ExitStatus.OK.code();
    }
    List<String> files = starter == Starter.QUARKUS ? writeQuarkus() : starter.writeTo(directory);
    Layout.current().paragraph("Wrote ", String.join(", ", files) + ".").forEach(out::println);
    if (starter == Starter.JAVA) {
      out.printParagraph(
          "These nodes are plain Java, and run as real processes. For the simulator, the course's"
              + " own API and answers within a second, use glomers init quarkus instead.");
    }
    out.printParagraph("To see your first task, and to test your node after each save, run:");
    out.println("");
    if (!directory.normalize().toString().isEmpty()) {
      out.println("  cd " + ShellWords.quote(directory.toString()));
    }
    out.println("  glomers check --watch");
    return ExitStatus.OK.code();
  }

  private List<String> writeQuarkus() throws IOException {
    BundledLibrary library = BundledLibrary.ofThisInstallation();
    List<String> files = new ArrayList<>(Starter.QUARKUS.writeTo(directory));
    library.installIn(new BeanProject(directory.toAbsolutePath()));
    files.add("the Glomers library in " + BundledLibrary.REPOSITORY);
    return files;
  }

  /** Returns the version of the new library. */
  private String upgradeLibrary() throws IOException {
    BeanProject project =
        BeanProject.find(directory.toAbsolutePath().normalize())
            .orElseThrow(
                () -> new UserError("--upgrade: found no pom.xml whose parent is glomers-parent"));
    BundledLibrary library = BundledLibrary.ofThisInstallation();
    library.installIn(project);
    return library.version();
  }

  /** The values that shell completion offers. */
  static final class Languages implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Stream.of(Starter.values()).map(Starter::language).iterator();
    }
  }
}
