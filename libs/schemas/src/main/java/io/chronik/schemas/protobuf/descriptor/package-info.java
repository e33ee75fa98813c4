/// Turns `.proto` text and serialized descriptors into linked protobuf-java descriptors, and prints them as text.
///
/// Start reading at [ProtoLoader][io.chronik.schemas.protobuf.descriptor.ProtoLoader]. Text passes through
/// `Tokenizer` (limits), `WireSource` (Wire's parser), `DescriptorDraft` (protoc's rules for maps, groups and
/// `optional`), `Linker` and `OptionInterpreter`. A serialized descriptor is linked, printed and then read as text, so
/// both forms of a schema end as the same descriptor.
@NullMarked
package io.chronik.schemas.protobuf.descriptor;

import org.jspecify.annotations.NullMarked;
