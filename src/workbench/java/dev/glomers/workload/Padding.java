package dev.glomers.workload;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.text.JsonReader;
import java.io.IOException;

/**
 * Makes a workload's values large, as {@link TestOption#PADDING} asks. Only the messages hold the
 * padded values. The history holds their numbers, so no checker knows of the padding.
 *
 * @param suffix the text that follows a value's number. If it is empty, values are sent as numbers
 */
public record Padding(String suffix) {
  public static final Padding NONE = new Padding("");

  public static Padding of(OfficialTest test) {
    return new Padding(" ".repeat(test.find(TestOption.PADDING).orElse(0)));
  }

  /** Returns the value that stands for a number in a request. */
  public Object pad(int number) {
    return suffix.isEmpty() ? number : number + suffix;
  }

  /** Reads a value of a reply, and returns its number. Throws if no number has that value. */
  public int readNumber(JsonReader in) throws IOException {
    return suffix.isEmpty() ? in.readInt() : numberOf(in.readString());
  }

  /** Returns the number of a padded value, and any other value unchanged. */
  public Json unpad(Json value) {
    try {
      return suffix.isEmpty() ? value : Json.of(numberOf(value.as(String.class)));
    } catch (RuntimeException notPadded) {
      return value;
    }
  }

  private int numberOf(String value) {
    if (!value.endsWith(suffix)) {
      throw new IllegalArgumentException("a value has lost its padding");
    }
    return Integer.parseInt(value.substring(0, value.length() - suffix.length()));
  }
}
