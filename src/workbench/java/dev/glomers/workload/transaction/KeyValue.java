package dev.glomers.workload.transaction;

/**
 * A key with one of its values. The pair identifies a version, because no value is written to the
 * same key twice. The value {@link KeyAccess#NO_VALUE} identifies the key's initial state.
 */
public record KeyValue(int key, int value) {}
