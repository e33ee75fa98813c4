package io.chronik.schemas;

import java.util.List;
import java.util.Optional;

/// A valid schema with its references resolved. Immutable, and safe to share between threads.
public interface ParsedSchema {
    SchemaType type();

    /// The text that the registry stores and identifies the schema by. It does not depend on whitespace, or on whether
    /// a Protobuf schema arrived as text or as a descriptor, and it keeps documentation and defaults.
    String canonicalText();

    /// Like [#canonicalText()], with everything whose order has no meaning sorted.
    String normalizedText();

    /// The text over several lines, for people to read and compare.
    String prettyText();

    /// The schema in one of the REST API's `format`s, such as `serialized` or `resolved`; empty if this type of schema
    /// has no such format.
    Optional<String> formatted(String format);

    /// Compares this schema, as the new one, with `old`, which has the same [#type()].
    CompatibilityReport checkCompatibility(ParsedSchema old, CompatibilityCheck check);

    /// The codec for payloads of this schema.
    ///
    /// @param messagePath the message indexes of the Protobuf wire format; empty for the first message, and for the
    ///     other formats
    /// @throws InvalidPayloadException if the schema has no such message
    PayloadCodec codec(List<Integer> messagePath) throws InvalidPayloadException;

    /// The reader of the typed form for payloads of this schema.
    ///
    /// @param later the subject's later versions of the same [#type()], oldest first
    /// @throws InvalidPayloadException if the schema has no such message
    TypedReader typedReader(List<Integer> messagePath, List<ParsedSchema> later) throws InvalidPayloadException;

    /// The message indexes of the Protobuf message with this simple or full name.
    default Optional<List<Integer>> messagePath(String messageName) {
        return Optional.empty();
    }

    /// The name that the record name strategies derive a subject from: the full name of an Avro type or of the Protobuf
    /// message at `messagePath`, or a JSON Schema's title.
    default Optional<String> recordName(List<Integer> messagePath) {
        return Optional.empty();
    }
}
