package dev.glomers.guest.wasm.binary;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Reads the values of WebAssembly's binary format. Every method throws a {@link
 * BufferUnderflowException} if the input ends too early.
 */
public final class ByteInput {
  private final ByteBuffer buffer;

  public ByteInput(byte[] bytes) {
    buffer = ByteBuffer.wrap(bytes);
  }

  public boolean hasRemaining() {
    return buffer.hasRemaining();
  }

  public int position() {
    return buffer.position();
  }

  public int readByte() {
    return Byte.toUnsignedInt(buffer.get());
  }

  /** Reads an unsigned integer in the variable-length encoding LEB128. */
  public int readUnsigned() {
    int value = 0;
    for (int shift = 0; ; shift += 7) {
      int next = readByte();
      value |= (next & 0x7f) << shift;
      if (next < 0x80) {
        return value;
      }
    }
  }

  /** Reads a signed integer in the variable-length encoding LEB128. */
  public long readSigned() {
    long value = 0;
    int shift = 0;
    int next;
    do {
      next = readByte();
      value |= (long) (next & 0x7f) << shift;
      shift += 7;
    } while (next >= 0x80);
    boolean isNegative = (next & 0x40) != 0 && shift < Long.SIZE;
    return isNegative ? value | (-1L << shift) : value;
  }

  /** Reads an unsigned integer of some bytes, of which the lowest comes first. */
  public long readFixed(int byteCount) {
    long value = 0;
    for (int i = 0; i < byteCount; i++) {
      value |= (long) readByte() << (Byte.SIZE * i);
    }
    return value;
  }

  /** Reads a text that ends with a zero. */
  public String readTerminatedText() {
    int start = position();
    int length = 0;
    while (readByte() != 0) {
      length++;
    }
    return new String(buffer.array(), start, length, StandardCharsets.UTF_8);
  }

  /** Skips some bytes, and returns this input. */
  public ByteInput skip(int count) {
    requireRemaining(count);
    buffer.position(position() + count);
    return this;
  }

  private void requireRemaining(int count) {
    if (count < 0 || count > buffer.remaining()) {
      throw new BufferUnderflowException();
    }
  }

  /** Reads a length, and then that many bytes. */
  byte[] readSized() {
    return readBytes(readUnsigned());
  }

  String readName() {
    return new String(readSized(), StandardCharsets.UTF_8);
  }

  public byte[] readRemaining() {
    return readBytes(buffer.remaining());
  }

  public byte[] readBytes(int count) {
    requireRemaining(count);
    byte[] bytes = new byte[count];
    buffer.get(bytes);
    return bytes;
  }

  /** Skips the given bytes if they come next, and returns whether they did. */
  public boolean skipIfNext(int... expected) {
    if (expected.length > buffer.remaining()) {
      return false;
    }
    for (int i = 0; i < expected.length; i++) {
      if (Byte.toUnsignedInt(buffer.get(position() + i)) != expected[i]) {
        return false;
      }
    }
    buffer.position(position() + expected.length);
    return true;
  }
}
