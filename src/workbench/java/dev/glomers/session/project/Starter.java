package dev.glomers.session.project;

import dev.glomers.guest.go.GoCompiler;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.TextResources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * A project with which a learner begins: the protocol's plumbing, and an unsolved program for each
 * challenge. Its files are resources under {@code dev/glomers/starters}.
 */
public enum Starter {
  QUARKUS,
  GO,
  RUST,
  JAVA,
  PYTHON;

  /** The resource that lists a starter's files, because a jar's directories cannot be listed. */
  private static final String INDEX = "files.txt";

  /** Returns the name of the language as the user types it. */
  public String language() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Writes the starter's files, and returns their relative paths. An existing {@code .gitignore} is
   * kept, because a new repository often has one.
   *
   * @throws UserError if any other of the files exists. Nothing is written then.
   */
  public List<String> writeTo(Path directory) throws IOException {
    UserError.throwUnless(
        Files.isDirectory(directory) || !Files.exists(directory),
        directory + " is not a directory");
    List<String> files = new ArrayList<>(read(INDEX).lines().toList());
    List<String> existing =
        new ArrayList<>(files.stream().filter(file -> exists(directory.resolve(file))).toList());
    files.removeAll(existing);
    existing.remove(".gitignore");
    UserError.throwUnless(
        existing.isEmpty(),
        ("nothing was written, because these files exist: %s. Name an empty directory, or run"
                + " glomers check to test the project that is there.")
            .formatted(
                existing.stream()
                    .map(file -> directory.resolve(file).normalize().toString())
                    .collect(Collectors.joining(", "))));
    for (String file : files) {
      // Maven does not copy a resource that is named .gitignore.
      String text = read(file.replace(".gitignore", "gitignore"));
      if (file.equals("go.mod")) {
        text = text.replaceFirst("(?m)^go .*", GoCompiler.findGoDirective().orElse("$0"));
      }
      write(directory.resolve(file), text);
    }
    return files;
  }

  private static boolean exists(Path file) {
    return Files.exists(file, LinkOption.NOFOLLOW_LINKS);
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.toAbsolutePath().resolveSibling("").normalize());
    Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
    if (text.startsWith("#!/")) {
      UserError.throwUnless(
          file.toFile().setExecutable(true, /* ownerOnly= */ false),
          "cannot make " + file + " executable");
    }
  }

  private String read(String file) {
    boolean isOfWrapper = file.equals("mvnw") || file.startsWith(".mvn/wrapper/");
    String directory = isOfWrapper ? "maven-wrapper" : language();
    return TextResources.read("/dev/glomers/starters/" + directory + "/" + file);
  }
}
