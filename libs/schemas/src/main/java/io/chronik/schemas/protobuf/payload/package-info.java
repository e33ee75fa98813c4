/// Validates Protobuf payloads, and converts them to and from the proto3 JSON mapping.
///
/// Start reading at [ProtobufCodecs][io.chronik.schemas.protobuf.payload.ProtobufCodecs]. Everything works on the
/// encoded bytes. protobuf-java's `DynamicMessage` is not used, because it spends time and memory on each message in
/// proportion to its type's size, and a payload needs only two bytes for a message.
@NullMarked
package io.chronik.schemas.protobuf.payload;

import org.jspecify.annotations.NullMarked;
