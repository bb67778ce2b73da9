package dev.glomers.protocol.mapper;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonMappingException.Reference;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.InvalidNullException;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import dev.glomers.protocol.text.JsonLimits;
import dev.glomers.protocol.text.JsonTypeException;
import dev.glomers.protocol.text.JsonTypeException.Problem;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;

/** Rewords the mapper's exceptions in the form that the fast binding uses for the same errors. */
final class MappingErrors {
  private MappingErrors() {}

  /**
   * Returns the exception for JSON that does not fit a type, with the path of the bad value.
   *
   * @throws IllegalArgumentException if the fault lies with the type and not with the JSON
   */
  static JsonTypeException translate(JsonProcessingException failure, Type type) {
    if (failure instanceof InvalidDefinitionException) {
      throw unreadable(type, failure);
    }
    JsonTypeException result =
        failure.getOriginalMessage().startsWith("Missing required creator property")
            ? new JsonTypeException(Problem.MISSING_FIELD, "missing")
            : new JsonTypeException(describeBadValue(failure));
    List<Reference> path =
        failure instanceof JsonMappingException mapping ? mapping.getPath() : List.of();
    // The first step is the component of MessageMapper.Root, which is not part of the message.
    for (int i = path.size() - 1; i > 0; i--) {
      Reference step = path.get(i);
      result =
          step.getFieldName() != null
              ? result.inField(step.getFieldName())
              : result.inElement(step.getIndex());
    }
    return result;
  }

  private static String describeBadValue(JsonProcessingException failure) {
    if (failure instanceof InvalidNullException) {
      return "null";
    } else if (failure instanceof ValueInstantiationException && failure.getCause() != null) {
      return JsonTypeException.reasonOfRejection(failure.getCause());
    } else if (failure instanceof InvalidTypeIdException invalid) {
      String base = invalid.getBaseType().getRawClass().getSimpleName();
      return invalid.getTypeId() == null
          ? "does not name its subtype of " + base
          : invalid.getTypeId()
              + " is not a known subtype of "
              + base
              + "; list each subtype in @JsonSubTypes";
    } else if (failure instanceof MismatchedInputException mismatch
        && mismatch.getTargetType() != null) {
      Class<?> expected = mismatch.getTargetType();
      return expected.isEnum()
          ? "not one of " + Arrays.toString(expected.getEnumConstants())
          : "not a valid " + expected.getSimpleName();
    }
    return reasonOf(failure);
  }

  static IllegalArgumentException unreadable(Type type, JsonProcessingException failure) {
    return new IllegalArgumentException(
        "cannot read " + type.getTypeName() + " from JSON: " + reasonOf(failure), failure);
  }

  static IllegalArgumentException unwritable(Object value, JsonProcessingException failure) {
    return new IllegalArgumentException(
        "cannot write " + value.getClass().getName() + " as JSON: " + reasonOf(failure), failure);
  }

  /** Returns Jackson's message without the location and without its advice about features. */
  static String reasonOf(JsonProcessingException failure) {
    String message = failure.getOriginalMessage();
    return JsonLimits.describe(message).orElse(message.split("\n| \\(to avoid exception", 2)[0]);
  }
}
