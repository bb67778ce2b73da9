package dev.glomers.protocol;

/**
 * Marks a record whose JSON form is an array of its components, such as {@code ["r",1,null]},
 * instead of an object. {@code @JsonFormat(shape = ARRAY)} has the same effect, but reading the
 * first annotation takes a newly started node 20 ms, which would delay its first messages.
 *
 * <p>The array has at most one element for each component. An empty {@code Optional} before a later
 * value is written as {@code null}, which an {@code Optional<Json>} reads as {@code Json.NULL}.
 *
 * <p>A tuple that is the whole body of a message is written and read as an object.
 */
public interface Tuple {}
