package dev.glomers.guest.wasm.dwarf;

import dev.glomers.guest.wasm.binary.ByteInput;
import dev.glomers.guest.wasm.binary.WasmBinary;
import dev.glomers.workload.evidence.SourceLine;
import java.nio.BufferUnderflowException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The debug information of a module. Each search reads it anew, so callers cache the results. */
public record DebugInfo(WasmBinary module) {
  private static final int VERSION = 4;
  private static final int INLINED_CALL_TAG = 0x1d;

  /** The attributes of an {@link Entry}. */
  private static final int LINE_TABLE = 0x10;

  private static final int LOW_PC = 0x11;
  private static final int HIGH_PC = 0x12;
  private static final int COMPILATION_DIRECTORY = 0x1b;
  private static final int RANGES = 0x55;
  private static final int CALL_FILE = 0x58;
  private static final int CALL_LINE = 0x59;

  /** In a list of ranges, this start means that the end is the base of the following ranges. */
  private static final long NEW_BASE = 0xffff_ffffL;

  /**
   * Returns the line of an instruction, followed by the calls through which the compiler has
   * inlined that line, innermost first. The list is empty if the information is missing or damaged.
   *
   * @param address the instruction's offset in the code section
   */
  public List<SourceLine> linesAt(long address) {
    try {
      ByteInput units = open(".debug_info", 0);
      while (units.hasRemaining()) {
        ByteInput unit = new ByteInput(units.readBytes((int) units.readFixed(4)));
        List<SourceLine> lines = unit.readFixed(2) == VERSION ? linesIn(unit, address) : List.of();
        if (!lines.isEmpty()) {
          return lines;
        }
      }
      return List.of();
    } catch (BufferUnderflowException | IllegalArgumentException | IndexOutOfBoundsException e) {
      return List.of();
    }
  }

  private List<SourceLine> linesIn(ByteInput in, long address) {
    Map<Integer, Entry.Abbreviation> abbreviations =
        Entry.readAbbreviations(open(".debug_abbrev", in.readFixed(4)));
    in.readByte(); // The size of an address
    Entry unit = Entry.read(in, abbreviations);
    if (!covers(unit, unit, address)) {
      return List.of();
    }
    String directory =
        unit.has(COMPILATION_DIRECTORY)
            ? open(".debug_str", unit.get(COMPILATION_DIRECTORY)).readTerminatedText()
            : "";
    LineTable table = new LineTable(open(".debug_line", unit.get(LINE_TABLE)), directory);
    List<SourceLine> lines = new ArrayList<>();
    // An inlined call comes before the calls that are inlined into it.
    while (in.hasRemaining()) {
      Entry entry = Entry.read(in, abbreviations);
      if (entry.tag() == INLINED_CALL_TAG && covers(entry, unit, address)) {
        lines.add(0, table.line((int) entry.get(CALL_FILE), (int) entry.get(CALL_LINE)));
      }
    }
    table.lineAt(address).ifPresent(line -> lines.add(0, line));
    return List.copyOf(lines);
  }

  /** The linker gives the code that it has removed an address beyond the end of any module. */
  private boolean covers(Entry entry, Entry unit, long address) {
    if (!entry.has(RANGES)) {
      // LLVM stores the end as a distance from the start.
      return entry.get(LOW_PC) <= address && address < entry.get(LOW_PC) + entry.get(HIGH_PC);
    }
    ByteInput ranges = open(".debug_ranges", entry.get(RANGES));
    long base = unit.get(LOW_PC);
    while (true) {
      long start = ranges.readFixed(4);
      long end = ranges.readFixed(4);
      if (start == 0 && end == 0) {
        return false;
      } else if (start == NEW_BASE) {
        base = end;
      } else if (base + start <= address && address < base + end) {
        return true;
      }
    }
  }

  private ByteInput open(String section, long offset) {
    return module.readCustomSection(section).skip((int) offset);
  }
}
