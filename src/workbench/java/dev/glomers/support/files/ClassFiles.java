package dev.glomers.support.files;

import java.nio.ByteBuffer;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/** Parses class files, including those of a Java release that is newer than ASM. */
public final class ClassFiles {
  private static final int OFFSET_OF_MAJOR_VERSION = 6;

  private ClassFiles() {}

  /**
   * Parses a class for reading only. The result lacks the class's real version, so it must not be
   * written as a class file.
   *
   * @param parsingOptions the flags of ASM, such as {@link ClassReader#SKIP_CODE}
   * @throws IllegalArgumentException if the class has a kind of constant or an instruction that ASM
   *     does not know
   */
  public static ClassNode parse(byte[] classFile, int parsingOptions) {
    // ASM refuses a version that it does not know, although few releases change the format.
    ByteBuffer copy = ByteBuffer.wrap(classFile.clone());
    copy.putShort(OFFSET_OF_MAJOR_VERSION, (short) Opcodes.V17);
    ClassNode type = new ClassNode();
    new ClassReader(copy.array()).accept(type, parsingOptions);
    return type;
  }
}
