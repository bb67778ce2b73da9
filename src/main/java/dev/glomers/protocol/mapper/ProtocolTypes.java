package dev.glomers.protocol.mapper;

import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The parts of the package {@code protocol} that the mapper must know. That package depends on this
 * one, so it passes them in.
 *
 * @param json the class {@code Json}, whose {@code toString} returns a JSON text
 * @param jsonOfText wraps a JSON text in an instance of that class
 * @param tuple the interface {@code Tuple}, which marks a record that is written as an array
 * @param stableOrder returns a collection or a map in an order that is the same in every run
 */
public record ProtocolTypes<J>(
    Class<J> json,
    Function<String, J> jsonOfText,
    Class<?> tuple,
    UnaryOperator<Object> stableOrder) {}
