package dev.glomers.guest.wasm.binary;

import static dev.glomers.guest.wasm.binary.Opcodes.END;
import static dev.glomers.guest.wasm.binary.Opcodes.I32;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_CONST;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A WebAssembly module that has been split into its sections and functions, so that it can be
 * edited. An edit only replaces or appends entries, so the indexes in the code stay valid.
 * Validating the code is left to the engine.
 */
public final class WasmBinary {
  /** The first bytes of a module: a magic number and the version of the format. */
  private static final byte[] HEADER = {0, 'a', 's', 'm', 1, 0, 0, 0};

  private static final int CUSTOM_SECTION = 0;
  private static final int TYPE_SECTION = 1;
  private static final int IMPORT_SECTION = 2;
  private static final int FUNCTION_SECTION = 3;
  private static final int MEMORY_SECTION = 5;
  private static final int GLOBAL_SECTION = 6;
  private static final int EXPORT_SECTION = 7;
  private static final int CODE_SECTION = 10;
  private static final int DATA_SECTION = 11;

  private static final int FUNCTION_KIND = 0;
  private static final int GLOBAL_KIND = 3;
  private static final int FUNCTION_NAMES_SUBSECTION = 1;
  private static final int MUTABLE = 1;
  private static final int HAS_MAXIMUM = 1;

  /** The contents of the standard sections by ID, in the order of the file. */
  private final Map<Integer, byte[]> sections = new LinkedHashMap<>();

  private final Map<String, byte[]> customSections = new LinkedHashMap<>();

  private final List<WasmFunction> functions = new ArrayList<>();

  /** Something that a module needs from its host. */
  public record Import(String module, String name, boolean isFunction) {}

  /**
   * Splits a module for which {@link #hasHeader} is true.
   *
   * @throws java.nio.BufferUnderflowException if the module is truncated or damaged
   */
  public WasmBinary(byte[] bytes) {
    ByteInput in = new ByteInput(bytes);
    in.readBytes(HEADER.length);
    while (in.hasRemaining()) {
      int id = in.readByte();
      ByteInput section = new ByteInput(in.readSized());
      if (id == CUSTOM_SECTION) {
        customSections.put(section.readName(), section.readRemaining());
      } else {
        sections.put(id, section.readRemaining());
      }
    }
    Map<Integer, String> names = readFunctionNames();
    ByteInput code = read(CODE_SECTION);
    // The indexes of the functions begin with the imported ones.
    int index = imports().size();
    for (int count = code.readUnsigned(); count > 0; count--) {
      functions.add(new WasmFunction(names.getOrDefault(index++, ""), code.readSized()));
    }
  }

  /** Returns whether the first bytes of a file are those of a WebAssembly module. */
  public static boolean hasHeader(byte[] bytes) {
    return Arrays.equals(HEADER, Arrays.copyOf(bytes, Math.min(bytes.length, HEADER.length)));
  }

  /** Opens a section, which begins with the number of its entries. A missing section has none. */
  private ByteInput read(int sectionId) {
    return new ByteInput(sections.getOrDefault(sectionId, new byte[] {0}));
  }

  /** Returns the imports up to and including the first one that is not a function. */
  public List<Import> imports() {
    List<Import> imports = new ArrayList<>();
    ByteInput in = read(IMPORT_SECTION);
    for (int count = in.readUnsigned(); count > 0; count--) {
      Import next = new Import(in.readName(), in.readName(), in.readByte() == FUNCTION_KIND);
      imports.add(next);
      if (!next.isFunction()) {
        break;
      }
      in.readUnsigned(); // The function's type
    }
    return imports;
  }

  public List<String> exportNames() {
    List<String> names = new ArrayList<>();
    ByteInput in = read(EXPORT_SECTION);
    for (int count = in.readUnsigned(); count > 0; count--) {
      names.add(in.readName());
      in.readByte(); // The kind
      in.readUnsigned(); // The index
    }
    return names;
  }

  /** Maps the index of each function that has a name to that name. */
  private Map<Integer, String> readFunctionNames() {
    Map<Integer, String> names = new HashMap<>();
    ByteInput in = new ByteInput(customSections.getOrDefault("name", new byte[0]));
    while (in.hasRemaining()) {
      int subsectionId = in.readByte();
      ByteInput subsection = new ByteInput(in.readSized());
      if (subsectionId == FUNCTION_NAMES_SUBSECTION) {
        for (int count = subsection.readUnsigned(); count > 0; count--) {
          names.put(subsection.readUnsigned(), subsection.readName());
        }
      }
    }
    return names;
  }

  /** Returns the version of a language or tool that the section "producers" names. */
  public Optional<String> producerVersion(String producer) {
    ByteInput in = new ByteInput(customSections.getOrDefault("producers", new byte[] {0}));
    for (int fields = in.readUnsigned(); fields > 0; fields--) {
      in.readName(); // "language", "processed-by" or "sdk"
      for (int values = in.readUnsigned(); values > 0; values--) {
        String name = in.readName();
        String version = in.readName();
        if (name.equals(producer)) {
          return Optional.of(version);
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the functions that the module defines. */
  public List<WasmFunction> functions() {
    return List.copyOf(functions);
  }

  public Optional<WasmFunction> function(String name) {
    return functions.stream().filter(function -> function.name().equals(name)).findFirst();
  }

  /** Returns false if the names of the functions have been stripped. */
  public boolean hasFunctionNames() {
    return functions.stream().anyMatch(function -> !function.name().isEmpty());
  }

  /** Lowers the maximum size of the memory, in pages of 64 KiB, but not below its initial size. */
  public void limitMemory(int maxPages) {
    ByteInput in = read(MEMORY_SECTION);
    int count = in.readUnsigned();
    ByteOutput out = new ByteOutput().unsigned(count);
    for (; count > 0; count--) {
      int flags = in.readByte();
      int initialPages = in.readUnsigned();
      int ownMaxPages = (flags & HAS_MAXIMUM) == 0 ? maxPages : in.readUnsigned();
      out.bytes(flags | HAS_MAXIMUM)
          .unsigned(initialPages)
          .unsigned(Math.max(initialPages, Math.min(ownMaxPages, maxPages)));
    }
    sections.put(MEMORY_SECTION, out.toByteArray());
  }

  /** Adds and exports a global variable of type i32 with the value 0, and returns its index. */
  public int addExportedGlobal(String name) {
    int index = append(GLOBAL_SECTION, new ByteOutput().bytes(I32, MUTABLE, I32_CONST, 0, END));
    exportGlobal(name, index);
    return index;
  }

  public void exportGlobal(String name, int index) {
    append(EXPORT_SECTION, new ByteOutput().name(name).bytes(GLOBAL_KIND).unsigned(index));
  }

  /** Adds a function, and returns the index by which the code can call it. */
  public int addFunction(ByteOutput type, ByteOutput body) {
    int typeIndex = append(TYPE_SECTION, type);
    functions.add(new WasmFunction("", body.toByteArray()));
    return imports().size() + append(FUNCTION_SECTION, new ByteOutput().unsigned(typeIndex));
  }

  /** Returns whether the initial contents of the memory contain an ASCII text. */
  public boolean dataContains(String text) {
    return new String(read(DATA_SECTION).readRemaining(), StandardCharsets.ISO_8859_1)
        .contains(text);
  }

  /** Adds an entry to a section that exists already, and returns the entry's index. */
  private int append(int sectionId, ByteOutput entry) {
    ByteInput in = read(sectionId);
    int count = in.readUnsigned();
    ByteOutput out = new ByteOutput().unsigned(count + 1).bytes(in.readRemaining());
    sections.put(sectionId, out.bytes(entry.toByteArray()).toByteArray());
    return count;
  }

  /** Returns the edited module. Of the custom sections, it has only the names of the functions. */
  public byte[] toByteArray() {
    ByteOutput code = new ByteOutput().unsigned(functions.size());
    functions.forEach(function -> code.sized(function.body()));
    ByteOutput out = new ByteOutput().bytes(HEADER);
    sections.forEach(
        (id, contents) -> out.bytes(id).sized(id == CODE_SECTION ? code.toByteArray() : contents));
    byte[] names = customSections.get("name");
    if (names != null) {
      out.bytes(CUSTOM_SECTION).sized(new ByteOutput().name("name").bytes(names).toByteArray());
    }
    return out.toByteArray();
  }
}
