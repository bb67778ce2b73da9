package dev.glomers.guest.go;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.glomers.guest.process.ProcessLanguage;
import dev.glomers.support.files.FileSnapshot;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Recognizes the executables that Go's linker has written, and reads their stacks. */
public final class GoExecutable implements ProcessLanguage {
  /** On macOS, the code of an executable begins with the id of its build. */
  private static final String MACH_O_MARK = "\u00ff Go build ID: \"";

  /** On Linux, that id is in a note of type 4 whose owner is "Go". */
  private static final String ELF_MARK = "\4\0\0\0Go\0\0";

  private static final int SEARCHED_BYTES = 64 << 10;

  /** Returns whether a file is a Go executable. A file that cannot be read is not one. */
  public static boolean isGoExecutable(Path file) {
    String start = new String(FileSnapshot.readBytes(file, SEARCHED_BYTES), ISO_8859_1);
    return start.contains(MACH_O_MARK) || start.contains(ELF_MARK);
  }

  @Override
  public Optional<ThreadDumpParser> threadDumpParser(Path executable) {
    return isGoExecutable(executable) ? Optional.of(new GoroutineDump()) : Optional.empty();
  }

  @Override
  public List<Frame> ownFramesOfPanic(String stderr) {
    return GoPanic.ownFrames(stderr, GoSourceTree.UNKNOWN);
  }
}
