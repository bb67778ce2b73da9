/**
 * The bridge to Jackson's {@code ObjectMapper}, for the types that the fast binding does not
 * handle. A node whose messages are plain records never creates a mapper, and the browser build
 * contains none.
 *
 * <p>Start with {@link dev.glomers.protocol.mapper.MessageMapper}, which reads and writes values.
 * The other classes have three jobs:
 *
 * <ul>
 *   <li>{@link dev.glomers.protocol.mapper.ApplicationMapper} finds the application's mapper, and
 *       {@link dev.glomers.protocol.mapper.MapperCustomizations} tells whether the application has
 *       customized it.
 *   <li>{@code ProtocolConventions} configures a copy of that mapper to follow the conventions of
 *       the fast binding, with {@code RecordRules}, {@code InputRules}, {@code OutputRules}, {@code
 *       StableOrderSerializer} and {@code RawJsonModule}.
 *   <li>{@code MappingErrors} rewords Jackson's errors, and {@code ReadabilityCheck} finds a type
 *       that Jackson cannot create before a message contains it.
 * </ul>
 */
package dev.glomers.protocol.mapper;
