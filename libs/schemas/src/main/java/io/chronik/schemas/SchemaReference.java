package io.chronik.schemas;

/// A schema's dependency on a version of another subject.
///
/// @param name what the schema's text calls it: an Avro full name, a Protobuf import path, or a JSON Schema `$ref`
public record SchemaReference(String name, String subject, int version) {}
