package dev.glomers.spec;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.glomers.protocol.text.JsonLimits;
import dev.glomers.support.error.UserError;
import java.util.List;

/**
 * Reads and writes the JSON files that users keep across versions of this program: sweep lines and
 * saved failures.
 *
 * <p>A format may gain fields, because a reader ignores unknown fields and treats missing fields as
 * empty. A change that an earlier version would misread must instead raise the number in the field
 * {@code format}, so that the earlier version rejects the file.
 */
public final class StoredJson {
  public static final JsonMapper MAPPER =
      JsonMapper.builder()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .defaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY, Nulls.FAIL))
          .build();

  private StoredJson() {}

  /**
   * Converts parsed JSON to a record. JSON without the field {@code format} has format 1.
   *
   * @throws UserError if the format is newer than {@code latestFormat}, or a required field is
   *     missing
   */
  public static <T> T toRecord(
      JsonNode json, Class<T> type, int latestFormat, List<String> requiredFields)
      throws JsonProcessingException {
    UserError.throwUnless(
        json.path("format").asInt(1) <= latestFormat,
        "format " + json.path("format") + " needs a later version of glomers");
    for (String field : requiredFields) {
      UserError.throwUnless(json.hasNonNull(field), "the field " + field + " is missing");
    }
    return MAPPER.treeToValue(json, type);
  }

  /** Describes a Jackson exception for users, without the names of Java classes. */
  public static String describe(JsonProcessingException failure) {
    if (failure instanceof JsonMappingException mismatch) {
      return mismatch.getPath().isEmpty()
          ? "there is more than one JSON value"
          : "the field " + mismatch.getPath().get(0).getFieldName() + " has an invalid value";
    }
    // Jackson reports some truncated inputs as plain parse errors.
    boolean truncated =
        failure instanceof JsonEOFException
            || failure.getOriginalMessage().contains("end-of-input");
    return JsonLimits.describe(failure.getOriginalMessage())
        .orElse(truncated ? "the JSON is truncated" : withoutAdvice(failure.getOriginalMessage()));
  }

  /** Removes Jackson's advice to enable one of its features, such as comments. */
  private static String withoutAdvice(String message) {
    return message.split(": enable `| \\(not recognized as one", 2)[0];
  }
}
