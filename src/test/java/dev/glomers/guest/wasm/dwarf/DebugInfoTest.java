package dev.glomers.guest.wasm.dwarf;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.guest.wasm.binary.ByteOutput;
import dev.glomers.guest.wasm.binary.WasmBinary;
import dev.glomers.workload.evidence.SourceLine;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Reads handwritten DWARF 4 for one unit, whose code is at the addresses 100 to 139:
 *
 * <pre>
 * 100 to 109   /work/src/main.rs:10
 * 110 to 119   /std/io.rs:500, inlined at main.rs:11; given as a start and a length
 * 120 to 129   /work/src/main.rs:12
 * 130 to 139   /std/io.rs:501, inlined at main.rs:13; given as a list of ranges
 * </pre>
 */
class DebugInfoTest {
  private static final String MAIN = "/work/src/main.rs";
  private static final String LIBRARY = "/std/io.rs";

  // The forms of attributes.
  private static final int ADDRESS = 0x01;
  private static final int DATA4 = 0x06;
  private static final int DATA1 = 0x0b;
  private static final int STRING_OFFSET = 0x0e;
  private static final int SECTION_OFFSET = 0x17;

  private final Map<String, byte[]> sections = new LinkedHashMap<>();

  DebugInfoTest() {
    sections.put(".debug_str", text("/work"));
    sections.put(".debug_abbrev", abbreviations());
    sections.put(".debug_info", unit());
    sections.put(".debug_ranges", words(30, 40, 0, 0));
    sections.put(".debug_line", lineTable());
  }

  private static byte[] abbreviations() {
    return new ByteOutput()
        .bytes(1, 0x11, 1) // A unit: its lines, its directory, its start and its length
        .bytes(0x10, SECTION_OFFSET, 0x1b, STRING_OFFSET, 0x11, ADDRESS, 0x12, DATA4, 0, 0)
        .bytes(2, 0x1d, 0) // An inlined call: its start, its length, its file and its line
        .bytes(0x11, ADDRESS, 0x12, DATA4, 0x58, DATA1, 0x59, DATA1, 0, 0)
        .bytes(3, 0x1d, 0) // An inlined call: its ranges, its file and its line
        .bytes(0x55, SECTION_OFFSET, 0x58, DATA1, 0x59, DATA1, 0, 0)
        .bytes(0)
        .toByteArray();
  }

  private static byte[] unit() {
    ByteOutput unit = new ByteOutput().bytes(4, 0).bytes(words(0)).bytes(4);
    unit.bytes(1).bytes(words(0, 0, 100, 40));
    unit.bytes(2).bytes(words(110, 10)).bytes(1, 11);
    unit.bytes(3).bytes(words(0)).bytes(1, 13);
    return withLength(unit.bytes(0));
  }

  private static byte[] lineTable() {
    int lineBase = -5;
    int lineRange = 14;
    int firstSpecialOpcode = 13;
    ByteOutput table = new ByteOutput().bytes(4, 0).bytes(words(0)).bytes(1, 1, 1);
    table.bytes(lineBase & 0xff, lineRange, firstSpecialOpcode);
    table.bytes(0, 1, 1, 1, 1, 0, 0, 0, 1, 0, 0, 1); // The argument counts of the standard opcodes
    table.bytes(text("src")).bytes(text("/std")).bytes(0);
    table.bytes(text("main.rs")).bytes(1, 0, 0).bytes(text("io.rs")).bytes(2, 0, 0).bytes(0);
    int tenBytesAndOneLine = firstSpecialOpcode + 10 * lineRange + (1 - lineBase);

    table.bytes(0, 5, 2).bytes(words(100)); // Set the address.
    table.bytes(3).signed(9).bytes(5, 7, 1); // Advance the line, set a column, and emit a row.
    table.bytes(4, 2, 3).signed(489).bytes(tenBytesAndOneLine); // Set the file, and so on.
    table.bytes(4, 1, 3).signed(-488).bytes(2, 10, 1);
    table.bytes(4, 2, 3).signed(488).bytes(tenBytesAndOneLine);
    table.bytes(9, 10, 0).bytes(0, 1, 1); // Advance by a fixed number, and end the sequence.
    return withLength(table);
  }

  private static byte[] words(int... values) {
    ByteOutput out = new ByteOutput();
    for (int value : values) {
      out.bytes(value & 0xff, (value >> 8) & 0xff, 0, 0);
    }
    return out.toByteArray();
  }

  private static byte[] text(String text) {
    return (text + "\0").getBytes(UTF_8);
  }

  private static byte[] withLength(ByteOutput content) {
    byte[] bytes = content.toByteArray();
    return new ByteOutput().bytes(words(bytes.length)).bytes(bytes).toByteArray();
  }

  private List<SourceLine> linesAt(int address) {
    ByteOutput module = new ByteOutput().bytes(0, 'a', 's', 'm', 1, 0, 0, 0);
    sections.forEach(
        (name, content) ->
            module
                .bytes(0)
                .unsigned(1 + name.length() + content.length)
                .bytes(name.length())
                .bytes(name.getBytes(UTF_8))
                .bytes(content));
    return new DebugInfo(new WasmBinary(module.toByteArray())).linesAt(address);
  }

  @Test
  void addressHasTheLineOfItsRow() {
    assertThat(linesAt(109)).containsExactly(new SourceLine(MAIN, 10));
    assertThat(linesAt(120)).containsExactly(new SourceLine(MAIN, 12));
  }

  @Test
  void inlinedLineIsFollowedByItsCall() {
    assertThat(linesAt(110))
        .containsExactly(new SourceLine(LIBRARY, 500), new SourceLine(MAIN, 11));
    assertThat(linesAt(139))
        .containsExactly(new SourceLine(LIBRARY, 501), new SourceLine(MAIN, 13));
  }

  @Test
  void addressOutsideTheUnitHasNoLine() {
    assertThat(linesAt(99)).isEmpty();
    assertThat(linesAt(140)).isEmpty();
  }

  @Test
  void truncatedSectionGivesNoLineInsteadOfAnException() {
    byte[] whole = sections.get(".debug_line");
    for (int length = 0; length < whole.length; length++) {
      sections.put(".debug_line", Arrays.copyOf(whole, length));
      assertThat(linesAt(100)).as("%d bytes", length).isEmpty();
    }
  }

  @Test
  void unknownVersionGivesNoLine() {
    sections.get(".debug_info")[4] = 5;

    assertThat(linesAt(100)).isEmpty();
  }
}
