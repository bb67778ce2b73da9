package dev.glomers.guest.wasm.dwarf;

import dev.glomers.guest.wasm.binary.ByteInput;
import dev.glomers.workload.evidence.SourceLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The line table of one compilation unit, in the section {@code .debug_line}. The table is stored
 * as a program for a small state machine, which section 6.2 of the standard defines.
 */
final class LineTable {
  private static final int EXTENDED = 0;
  private static final int COPY = 1;
  private static final int ADVANCE_PC = 2;
  private static final int ADVANCE_LINE = 3;
  private static final int SET_FILE = 4;
  private static final int CONST_ADD_PC = 8;
  private static final int FIXED_ADVANCE_PC = 9;
  private static final int END_SEQUENCE = 1;
  private static final int SET_ADDRESS = 2;
  private static final int LAST_OPCODE = 255;

  /** The state of the machine. It describes the code from its address to that of the next row. */
  private record Row(long address, int file, int line, boolean endsSequence) {}

  private final List<String> files = new ArrayList<>(List.of("")); // Files are counted from 1.
  private final List<Row> rows = new ArrayList<>();

  /** Reads the table with which the input begins. */
  LineTable(ByteInput section, String compilationDirectory) {
    ByteInput in = new ByteInput(section.readBytes((int) section.readFixed(4)));
    in.readBytes(9); // The version, the header's length, and three fields for other processors
    int lineBase = (byte) in.readByte();
    int lineRange = Math.max(1, in.readByte());
    byte[] argumentCounts = in.readBytes(in.readByte() - 1);
    readFiles(in, compilationDirectory);
    while (in.hasRemaining()) {
      readSequence(in, lineBase, lineRange, argumentCounts);
    }
  }

  private void readFiles(ByteInput in, String compilationDirectory) {
    List<String> directories = new ArrayList<>(List.of(compilationDirectory));
    while (!in.skipIfNext(0)) {
      directories.add(resolve(compilationDirectory, in.readTerminatedText()));
    }
    while (!in.skipIfNext(0)) {
      String name = in.readTerminatedText();
      files.add(resolve(directories.get(in.readUnsigned()), name));
      in.readUnsigned(); // The time of modification
      in.readUnsigned(); // The size
    }
  }

  private static String resolve(String directory, String path) {
    return path.startsWith("/") || directory.isEmpty() ? path : directory + "/" + path;
  }

  private void readSequence(ByteInput in, int lineBase, int lineRange, byte[] argumentCounts) {
    int firstSpecialOpcode = argumentCounts.length + 1;
    long address = 0;
    int file = 1;
    int line = 1;
    while (true) {
      int opcode = in.readByte();
      if (opcode >= firstSpecialOpcode) {
        address += (opcode - firstSpecialOpcode) / lineRange;
        line += lineBase + (opcode - firstSpecialOpcode) % lineRange;
        opcode = COPY;
      }
      switch (opcode) {
        case COPY -> rows.add(new Row(address, file, line, false));
        case ADVANCE_PC -> address += in.readUnsigned();
        case ADVANCE_LINE -> line += (int) in.readSigned();
        case SET_FILE -> file = in.readUnsigned();
        case CONST_ADD_PC -> address += (LAST_OPCODE - firstSpecialOpcode) / lineRange;
        case FIXED_ADVANCE_PC -> address += in.readFixed(2);
        case EXTENDED -> {
          ByteInput instruction = new ByteInput(in.readBytes(in.readUnsigned()));
          if (instruction.skipIfNext(SET_ADDRESS)) {
            address = instruction.readFixed(4);
          } else if (instruction.skipIfNext(END_SEQUENCE)) {
            rows.add(new Row(address, file, line, true));
            return;
          }
        }
        default -> {
          for (int count = argumentCounts[opcode - 1]; count > 0; count--) {
            in.readUnsigned();
          }
        }
      }
    }
  }

  /** Returns the line of the instruction at an address. Its number is 0 for generated code. */
  Optional<SourceLine> lineAt(long address) {
    for (int i = 1; i < rows.size(); i++) {
      Row row = rows.get(i - 1);
      if (!row.endsSequence() && row.address() <= address && address < rows.get(i).address()) {
        return Optional.of(line(row.file(), row.line()));
      }
    }
    return Optional.empty();
  }

  SourceLine line(int file, int number) {
    return new SourceLine(files.get(file), number);
  }
}
