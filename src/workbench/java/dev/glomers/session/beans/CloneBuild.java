package dev.glomers.session.beans;

import dev.glomers.support.error.UserError;
import dev.glomers.support.files.FileSnapshot;
import dev.glomers.support.index.ApplicationClasses;
import dev.glomers.support.installation.Packaging;
import java.io.File;
import java.util.List;
import java.util.Set;

/**
 * Keeps a clone of Glomers from testing the beans of its last build after an edit. The clone's POM
 * copies the sources before it compiles them, and adds that copy to the application.
 */
public final class CloneBuild {
  private CloneBuild() {}

  /** Throws a {@link UserError} if this process is the build of a clone that has changed since. */
  public static void requireCurrent() {
    File target = ApplicationClasses.installation().home().toFile();
    File copy = new File(target, "quarkus-app/sources");
    // A package has no such copy, and a build that was moved has no clone around it.
    boolean isClone = copy.exists() && new File(target.getParent(), "src/workbench").exists();
    // Dev mode and tests run from the classes that Maven has just compiled.
    if (isClone && Packaging.detect() != Packaging.CLASSES) {
      // The POM copies the same paths. A command reads config/ without a build.
      List.of("src/main/java", "src/main/resources", "src/workbench/java")
          .forEach(path -> requireSame(target.getParentFile(), copy, path));
    }
  }

  private static void requireSame(File clone, File copy, String path) {
    File now = new File(clone, path);
    File built = new File(copy, path);
    Set<String> names = BeanProject.listNames(now);
    names.addAll(BeanProject.listNames(built));
    names.forEach(name -> requireSame(clone, copy, path + "/" + name));
    // The copy keeps the time of its original, so only a file that was written has to be read.
    boolean isWritten =
        now.lastModified() != built.lastModified() || now.length() != built.length();
    if (isWritten
        && !FileSnapshot.readStart(now.toPath()).equals(FileSnapshot.readStart(built.toPath()))) {
      throw new UserError(
          "run ./mvnw package -Dquickly in %s, because %s has changed".formatted(clone, path));
    }
  }
}
