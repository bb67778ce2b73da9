package dev.glomers.guest.wasm.binary;

import static dev.glomers.guest.wasm.binary.Opcodes.END;
import static dev.glomers.guest.wasm.binary.Opcodes.FUNCTION_REFERENCE;
import static dev.glomers.guest.wasm.binary.Opcodes.I32;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_CONST;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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
  private static final int TABLE_SECTION = 4;
  private static final int MEMORY_SECTION = 5;
  private static final int GLOBAL_SECTION = 6;
  private static final int EXPORT_SECTION = 7;
  private static final int START_SECTION = 8;
  private static final int CODE_SECTION = 10;
  private static final int DATA_SECTION = 11;

  /** The order in which the format requires the sections. */
  private static final List<Integer> SECTION_ORDER =
      List.of(1, 2, 3, 4, 5, 13, 6, 7, 8, 9, 12, 10, 11);

  private static final int FUNCTION_KIND = 0;
  private static final int TABLE_KIND = 1;
  private static final int MEMORY_KIND = 2;
  private static final int GLOBAL_KIND = 3;
  private static final int FUNCTION_NAMES_SUBSECTION = 1;
  private static final int MUTABLE = 1;
  private static final int HAS_MAXIMUM = 1;
  private static final int IS_SHARED = 2;

  /** The contents of the standard sections by ID. */
  private final Map<Integer, byte[]> sections =
      new TreeMap<>(Comparator.comparingInt(SECTION_ORDER::indexOf));

  private final Map<String, byte[]> customSections = new LinkedHashMap<>();

  private final List<WasmFunction> functions = new ArrayList<>();

  private final List<Import> imports = new ArrayList<>();

  /** The entries of the import section that are functions. */
  private final ByteOutput functionImports = new ByteOutput();

  /** The limits of the shared memory that the module imports, or nothing. */
  private final ByteOutput sharedMemory = new ByteOutput();

  private int codeSectionOffset;

  /** Something other than a shared memory that a module needs from its host. */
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
      int length = in.readUnsigned();
      codeSectionOffset = id == CODE_SECTION ? in.position() : codeSectionOffset;
      ByteInput section = new ByteInput(in.readBytes(length));
      if (id == CUSTOM_SECTION) {
        customSections.put(section.readName(), section.readRemaining());
      } else {
        sections.put(id, section.readRemaining());
      }
    }
    readImports();
    Map<Integer, String> names = readFunctionNames();
    ByteInput code = read(CODE_SECTION);
    // The indexes of the functions begin with the imported ones.
    int index = imports().size();
    for (int count = code.readUnsigned(); count > 0; count--) {
      int length = code.readUnsigned();
      String name = names.getOrDefault(index++, "");
      functions.add(new WasmFunction(name, code.position(), code.readBytes(length)));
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
    return List.copyOf(imports);
  }

  private void readImports() {
    ByteInput in = read(IMPORT_SECTION);
    for (int count = in.readUnsigned(); count > 0; count--) {
      String module = in.readName();
      String name = in.readName();
      if (in.skipIfNext(MEMORY_KIND, IS_SHARED | HAS_MAXIMUM)) {
        sharedMemory.bytes(HAS_MAXIMUM).unsigned(in.readUnsigned()).unsigned(in.readUnsigned());
      } else if (in.skipIfNext(FUNCTION_KIND)) {
        imports.add(new Import(module, name, true));
        functionImports.name(module).name(name).bytes(FUNCTION_KIND).unsigned(in.readUnsigned());
      } else {
        imports.add(new Import(module, name, false));
        return;
      }
    }
  }

  /** Returns whether the user's file imports a shared memory, as wasi-threads requires. */
  public boolean hasThreads() {
    return sharedMemory.toByteArray().length > 0;
  }

  /** Replaces the import of a shared memory by a private memory, and exports that memory. */
  public void defineImportedMemory() {
    ByteOutput entries = new ByteOutput().unsigned(imports.size());
    sections.put(IMPORT_SECTION, entries.bytes(functionImports.toByteArray()).toByteArray());
    int index = append(MEMORY_SECTION, sharedMemory);
    if (!exportNames().contains("memory")) {
      append(EXPORT_SECTION, new ByteOutput().name("memory").bytes(MEMORY_KIND).unsigned(index));
    }
  }

  /** Returns the indexes of the global variables that the code can change. */
  public List<Integer> mutableGlobals() {
    List<Integer> indexes = new ArrayList<>();
    ByteInput in = read(GLOBAL_SECTION);
    for (int index = 0, count = in.readUnsigned(); index < count; index++) {
      in.readByte(); // The type
      if (in.readByte() == MUTABLE) {
        indexes.add(index);
      }
      while (!in.skipIfNext(END)) {
        Instructions.skipImmediates(in.readByte(), in); // The initial value
      }
    }
    return indexes;
  }

  /** Opens a custom section, which is empty if the module lacks it. */
  public ByteInput readCustomSection(String name) {
    return new ByteInput(customSections.getOrDefault(name, new byte[0]));
  }

  /** Returns the offset of the code section's contents in the file as it was read. */
  public int codeSectionOffset() {
    return codeSectionOffset;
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
    ByteInput in = readCustomSection("name");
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

  /** Returns the function with an index, unless that function is imported. */
  public Optional<WasmFunction> function(int index) {
    int position = index - imports.size();
    return position >= 0 && position < functions.size()
        ? Optional.of(functions.get(position))
        : Optional.empty();
  }

  /** Returns the index by which the code can call one of the module's {@link #functions}. */
  public int indexOf(WasmFunction function) {
    return imports.size() + functions.indexOf(function);
  }

  /** Returns the function that runs while the module is instantiated. */
  public Optional<WasmFunction> startFunction() {
    return sections.containsKey(START_SECTION)
        ? function(read(START_SECTION).readUnsigned())
        : Optional.empty();
  }

  /** Returns false if the names of the functions have been stripped. */
  public boolean hasFunctionNames() {
    return functions.stream().anyMatch(function -> !function.name().isEmpty());
  }

  /**
   * Sets the maximum size of the memory, in pages of 64 KiB, but not below its initial size. The
   * module's own maximum is only a linker's choice, which may leave no room for a thread's stack.
   */
  public void setMaxMemory(int maxPages) {
    ByteInput in = read(MEMORY_SECTION);
    int count = in.readUnsigned();
    ByteOutput out = new ByteOutput().unsigned(count);
    for (; count > 0; count--) {
      int flags = in.readByte();
      int initialPages = in.readUnsigned();
      if ((flags & HAS_MAXIMUM) != 0) {
        in.readUnsigned();
      }
      out.bytes(flags | HAS_MAXIMUM)
          .unsigned(initialPages)
          .unsigned(Math.max(initialPages, maxPages));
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

  /** Adds and exports an empty table of functions, and returns its index. */
  public int addExportedTable(String name, int size) {
    int index = append(TABLE_SECTION, new ByteOutput().bytes(FUNCTION_REFERENCE, 0).unsigned(size));
    append(EXPORT_SECTION, new ByteOutput().name(name).bytes(TABLE_KIND).unsigned(index));
    return index;
  }

  /** Adds the type of a function, and returns its index. */
  public int addType(ByteOutput type) {
    return append(TYPE_SECTION, type);
  }

  /** Adds a function, and returns the index by which the code can call it. */
  public int addFunction(ByteOutput type, ByteOutput body) {
    int typeIndex = addType(type);
    functions.add(new WasmFunction("", 0, body.toByteArray()));
    return imports().size() + append(FUNCTION_SECTION, new ByteOutput().unsigned(typeIndex));
  }

  /** Returns whether the initial contents of the memory contain an ASCII text. */
  public boolean dataContains(String text) {
    return new String(read(DATA_SECTION).readRemaining(), StandardCharsets.ISO_8859_1)
        .contains(text);
  }

  /** Adds an entry to a section, and returns the entry's index. */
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
