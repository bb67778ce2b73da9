package dev.glomers.session.beans;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.support.error.UserError;
import dev.glomers.support.files.Directories;
import dev.glomers.support.installation.BuildVersion;
import dev.glomers.support.installation.Installation;
import dev.glomers.support.text.Notice;
import dev.glomers.support.text.Sha256;
import dev.glomers.support.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The copy of the Glomers library that a project carries in a Maven repository of its own, because
 * the library is in no public repository.
 *
 * <p>Maven keeps each version that it has seen, and never looks at it again. The version therefore
 * includes a hash of the library and its sources, as in {@code 1.0-5f86509-9c1b20e4}.
 */
public final class BundledLibrary {
  public static final String REPOSITORY = ".mvn/repository";
  private static final int HASH_LENGTH = 8;

  private final byte[] jar;
  private final byte[] sources;
  private final String pom;
  private final String parentPom;
  private final String version;

  private BundledLibrary(Path directory) throws IOException {
    jar = Files.readAllBytes(directory.resolve("glomers.jar"));
    sources = Files.readAllBytes(directory.resolve("glomers-sources.jar"));
    pom = Files.readString(directory.resolve("glomers.pom"));
    parentPom = Files.readString(directory.resolve("glomers-parent.pom"));
    String hash = Sha256.of(Sha256.of(jar) + Sha256.of(sources) + pom + parentPom);
    version = versionPrefix() + hash.substring(0, HASH_LENGTH);
  }

  /**
   * Reads the library of the running Glomers.
   *
   * @throws UserError if this installation has none
   */
  public static BundledLibrary ofThisInstallation() throws IOException {
    Path directory = Installation.find().home().resolve("quarkus-app/library");
    UserError.throwUnless(
        Files.isDirectory(directory),
        "%s is missing: run the command glomers of a clone or a package of Glomers"
            .formatted(directory));
    return new BundledLibrary(directory);
  }

  /** Turns {@code 1.0-SNAPSHOT (5f86509)} into {@code 1.0-5f86509-}. */
  private static String versionPrefix() {
    return BuildVersion.text().replace("-SNAPSHOT", "").replaceAll("[^\\w.]+", "-");
  }

  /** Tells the user, once, if Maven would build with another library than a quick build does. */
  static void warnIfOutdated(Pom projectPom) {
    String bundled = projectPom.libraryVersion();
    boolean isBundled = bundled.matches(".*-\\p{XDigit}{" + HASH_LENGTH + "}");
    if (isBundled && !bundled.startsWith(versionPrefix())) {
      Notice.printOnce(
          "the project's library comes from another version of Glomers than this command; to"
              + " replace it, run glomers init quarkus --upgrade");
    }
  }

  /** Writes the library into a project, in place of any earlier one, and names it in the POM. */
  public void installIn(BeanProject project) throws IOException {
    String oldVersion = Pom.read(project.pom()).libraryVersion();
    UserError.throwUnless(
        TextFiles.read(project.pom()).contains(REPOSITORY) && !oldVersion.isEmpty(),
        "%s takes Glomers from the local Maven repository, so upgrade it with ./mvnw install in a clone of Glomers"
            .formatted(project.pom()));
    // Each character stands for one byte, so the file keeps any encoding that extends ASCII.
    String projectPom = Files.readString(project.pom(), ISO_8859_1);
    UserError.throwUnless(
        projectPom.contains(oldVersion),
        "cannot edit %s in its encoding; save the file as UTF-8".formatted(project.pom()));
    Path repository = project.root().resolve(REPOSITORY);
    Directories.deleteTree(repository.resolve("dev/glomers"));
    write(repository, "glomers", ".jar", jar);
    write(repository, "glomers", "-sources.jar", sources);
    write(repository, "glomers", ".pom", withOwnVersion(pom));
    write(repository, "glomers-parent", ".pom", withOwnVersion(parentPom));
    // Git must keep the jar, which many projects ignore, and must not invalidate the checksums.
    Files.writeString(repository.resolve(".gitignore"), "!*\n");
    Files.writeString(repository.resolve(".gitattributes"), "* -text\n");
    Files.writeString(project.pom(), projectPom.replace(oldVersion, version), ISO_8859_1);
  }

  public String version() {
    return version;
  }

  /** The first version in each of our POMs is that of the parent POM. */
  private byte[] withOwnVersion(String text) {
    return text.replaceFirst("<version>[^<]*<", "<version>" + version + "<").getBytes(UTF_8);
  }

  private void write(Path repository, String artifact, String suffix, byte[] content)
      throws IOException {
    Path directory = repository.resolve(Path.of("dev/glomers", artifact, version));
    String name = artifact + "-" + version + suffix;
    Files.write(Files.createDirectories(directory).resolve(name), content);
    Files.writeString(directory.resolve(name + ".sha1"), checksumOf(content));
  }

  private static String checksumOf(byte[] content) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(content));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
