package dev.glomers.support.index;

import dev.glomers.support.installation.Installation;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.Indexer;
import org.jspecify.annotations.Nullable;

/**
 * The classes and resources of a user's Maven project that this process has compiled itself. The
 * class files exist only in memory, so no file of an earlier build can take their place.
 */
public final class ProjectClassLoader extends URLClassLoader {
  private final Path root;

  /** The class files by their resource names, such as {@code org/acme/EchoNode.class}. */
  private final Map<String, byte[]> classFiles;

  private final IndexView index;

  /**
   * Creates a child of the library's loader.
   *
   * @param classPath the project's directory of resources, and its further libraries
   */
  public ProjectClassLoader(Path root, Map<String, byte[]> classFiles, List<Path> classPath)
      throws IOException {
    super(toUrls(classPath), ProjectClassLoader.class.getClassLoader());
    this.root = root;
    this.classFiles = new TreeMap<>(classFiles);
    Indexer indexer = new Indexer();
    for (byte[] classFile : this.classFiles.values()) {
      indexer.index(new ByteArrayInputStream(classFile));
    }
    index = indexer.complete();
  }

  private static URL[] toUrls(List<Path> classPath) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (Path entry : classPath) {
      urls.add(entry.toUri().toURL());
    }
    return urls.toArray(URL[]::new);
  }

  /** Returns the index of the project's own classes. */
  public IndexView index() {
    return index;
  }

  /** Returns the directories that the project's full build would use. */
  Installation installation() {
    return new Installation(root.resolve("target"), root.resolve("config"));
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    byte[] classFile = classFiles.get(name.replace('.', '/') + ".class");
    return classFile == null
        ? super.findClass(name)
        : defineClass(name, classFile, 0, classFile.length);
  }

  /** In a native executable, the inherited method stops at an embedded resource of this name. */
  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    List<URL> resources = Collections.list(getParent().getResources(name));
    resources.addAll(Collections.list(findResources(name)));
    return Collections.enumeration(resources);
  }

  @Override
  public @Nullable InputStream getResourceAsStream(String name) {
    byte[] classFile = classFiles.get(name);
    return classFile == null
        ? super.getResourceAsStream(name)
        : new ByteArrayInputStream(classFile);
  }
}
