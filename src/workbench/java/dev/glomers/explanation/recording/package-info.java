/**
 * The record of a run from which a failure is explained. Begin with {@link
 * dev.glomers.explanation.recording.Transcript}, a trace that keeps each {@code RecordedMessage}
 * without parsing it. After a failure, {@link dev.glomers.explanation.recording.RecordedRun} links
 * each message to its reply and its cause, and pairs the clients' messages into {@code Call}s.
 * {@code JsonTree} is the parsed body of a message.
 */
package dev.glomers.explanation.recording;
