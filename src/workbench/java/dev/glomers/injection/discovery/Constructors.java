package dev.glomers.injection.discovery;

import dev.glomers.support.files.ClassFiles;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LineNumberNode;

/** Finds the constructor with which CDI creates a bean. */
public final class Constructors {
  private Constructors() {}

  /**
   * Returns the constructors with {@code @Inject}. If there are none, returns the only constructor
   * in the source code, or else the one without parameters. A valid bean class has one result.
   */
  public static List<Constructor<?>> candidates(Class<?> beanClass) {
    List<Constructor<?>> all = List.of(beanClass.getDeclaredConstructors());
    List<Constructor<?>> annotated =
        all.stream().filter(constructor -> constructor.isAnnotationPresent(Inject.class)).toList();
    if (!annotated.isEmpty()) {
      return annotated;
    } else if (all.size() == 1) {
      return all;
    }
    List<Constructor<?>> inSource = withLineNumbers(beanClass, all);
    return inSource.size() == 1
        ? inSource
        : all.stream().filter(constructor -> constructor.getParameterCount() == 0).toList();
  }

  /**
   * Returns the constructors that have line numbers in the class file. Quarkus's build adds a
   * constructor without parameters for the client proxy of an application-scoped bean, and only the
   * lack of line numbers tells that constructor from the user's own.
   */
  private static List<Constructor<?>> withLineNumbers(Class<?> type, List<Constructor<?>> all) {
    ClassNode classFile;
    try (InputStream in = type.getResourceAsStream("/" + Type.getInternalName(type) + ".class")) {
      if (in == null) {
        return all;
      }
      classFile = ClassFiles.parse(in.readAllBytes(), ClassReader.SKIP_FRAMES);
    } catch (IllegalArgumentException unknownFormat) {
      return all; // The inspection of the challenge reports this as a caveat.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return all.stream().filter(constructor -> hasLineNumbers(constructor, classFile)).toList();
  }

  private static boolean hasLineNumbers(Constructor<?> constructor, ClassNode classFile) {
    String descriptor = Type.getConstructorDescriptor(constructor);
    return classFile.methods.stream()
        .filter(method -> method.name.equals("<init>") && method.desc.equals(descriptor))
        .flatMap(method -> Stream.of(method.instructions.toArray()))
        .anyMatch(LineNumberNode.class::isInstance);
  }
}
