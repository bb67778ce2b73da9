package dev.glomers.protocol;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.glomers.protocol.text.SnakeCase;

/**
 * Derives a message's {@code type} field from the record class of its body.
 *
 * <p>The type is the record's simple name in snake case, so {@code CommitOffsetsOk} is {@code
 * commit_offsets_ok}. A trailing {@code Body} is dropped, which lets a class named {@code Txn}
 * declare its {@code txn} message as a nested record named {@code TxnBody}. A record with {@link
 * JsonTypeName} has the type that the annotation gives.
 */
public final class MessageType {
  private static final ClassValue<String> CACHE = Reflection.cachePerClass(MessageType::derive);

  private MessageType() {}

  /** Returns the {@code type} of messages whose body is an instance of the given record class. */
  public static String of(Class<?> bodyClass) {
    return CACHE.get(bodyClass);
  }

  private static String derive(Class<?> bodyClass) {
    JsonTypeName name = bodyClass.getAnnotation(JsonTypeName.class);
    return name == null || name.value().isEmpty()
        ? SnakeCase.of(bodyClass.getSimpleName().replaceFirst("Body$", ""))
        : name.value();
  }
}
