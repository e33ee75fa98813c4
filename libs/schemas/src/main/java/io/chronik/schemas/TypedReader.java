package io.chronik.schemas;

import java.nio.ByteBuffer;

/// Reads payloads in their typed form, which filters, SQL and search share. It is the JSON of [PayloadCodec#toJson] as
/// a program with the subject's latest schema sees it:
///
/// - A field has its latest name, found by Avro's aliases or Protobuf's numbers. A field that was removed stays.
/// - A field that the payload lacks has its default, if the format gives it one.
/// - Every number is a JSON number, and Kafka Connect's decimals and times are decoded.
///
/// Safe to share between threads.
public interface TypedReader {
    String toJson(ByteBuffer payload) throws InvalidPayloadException;

    DataType dataType();

    /// Whether [#toJson] has all that a valid payload says. It lacks unknown Protobuf fields, for example.
    boolean showsAll(ByteBuffer payload);

    /// @param former a reader of the same schema and message, with any later versions
    FormChange changeSince(TypedReader former);
}
