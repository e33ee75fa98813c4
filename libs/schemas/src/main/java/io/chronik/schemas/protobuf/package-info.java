/// Protobuf schemas: parsing, compatibility and payloads.
///
/// Start reading at [ProtobufSchemas][io.chronik.schemas.protobuf.ProtobufSchemas]. The package `descriptor` turns
/// text into descriptors and back, and `payload` validates and converts messages.
@NullMarked
package io.chronik.schemas.protobuf;

import org.jspecify.annotations.NullMarked;
