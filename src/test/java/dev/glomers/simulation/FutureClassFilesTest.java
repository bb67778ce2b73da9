package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.injection.discovery.Constructors;
import dev.glomers.injection.inspection.Caveat;
import dev.glomers.injection.inspection.Inspection;
import dev.glomers.injection.inspection.Inspection.StaticFields;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Tests that the simulator reads a bean of a Java release that is newer than ASM. The bean's file
 * gets that version after the JVM has loaded the class, so the tests run on every JDK.
 */
class FutureClassFilesTest {
  private static final int FUTURE_VERSION = 200;
  private static final int OFFSET_OF_FIRST_CONSTANT = 10;
  private static final byte UNKNOWN_KIND_OF_CONSTANT = 99;

  private Path file;
  private URLClassLoader loader;
  private Class<?> bean;

  @BeforeEach
  void loadBean(@TempDir Path directory) throws Exception {
    file = Files.write(directory.resolve("Bean.class"), generateBean(Opcodes.V17));
    loader = new URLClassLoader(new URL[] {directory.toUri().toURL()});
    bean = loader.loadClass("Bean");
    Files.write(file, generateBean(FUTURE_VERSION));
  }

  @AfterEach
  void closeLoader() throws IOException {
    loader.close();
  }

  /**
   * Returns a class whose own constructor assigns its parameter to a static field. A second
   * constructor has no line numbers, like the one that Quarkus adds for a client proxy.
   */
  private static byte[] generateBean(int version) {
    ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    type.visit(version, Opcodes.ACC_PUBLIC, "Bean", null, "java/lang/Object", null);
    type.visitField(Opcodes.ACC_STATIC, "count", "I", null, null);

    MethodVisitor own = beginConstructor(type, "(I)V");
    Label line = new Label();
    own.visitLabel(line);
    own.visitLineNumber(1, line);
    own.visitVarInsn(Opcodes.ILOAD, 1);
    own.visitFieldInsn(Opcodes.PUTSTATIC, "Bean", "count", "I");
    endConstructor(own);

    endConstructor(beginConstructor(type, "()V"));
    return type.toByteArray();
  }

  private static MethodVisitor beginConstructor(ClassWriter type, String descriptor) {
    MethodVisitor code = type.visitMethod(Opcodes.ACC_PUBLIC, "<init>", descriptor, null, null);
    code.visitVarInsn(Opcodes.ALOAD, 0);
    code.visitMethodInsn(Opcodes.INVOKESPECIAL, "java/lang/Object", "<init>", "()V", false);
    return code;
  }

  private static void endConstructor(MethodVisitor code) {
    code.visitInsn(Opcodes.RETURN);
    code.visitMaxs(0, 0);
  }

  @Test
  void staticStateIsFound() {
    Inspection inspection = Inspection.of(List.of(bean));

    assertThat(inspection.hasStaticState()).isTrue();
    assertThat(inspection.caveats(StaticFields.SEPARATE)).isEmpty();
  }

  @Test
  void constructorOfTheSourceCodeIsFound() {
    assertThat(Constructors.candidates(bean))
        .extracting(Constructor::getParameterCount)
        .containsExactly(1);
  }

  @Test
  void classWithAnUnknownKindOfConstantGetsACaveat() throws IOException {
    byte[] classFile = Files.readAllBytes(file);
    classFile[OFFSET_OF_FIRST_CONSTANT] = UNKNOWN_KIND_OF_CONSTANT;
    Files.write(file, classFile);

    assertThat(Inspection.of(List.of(bean)).caveats(StaticFields.SEPARATE))
        .extracting(Caveat::description)
        .singleElement()
        .asString()
        .contains("compile for an older Java release")
        .doesNotContain("null");
  }
}
