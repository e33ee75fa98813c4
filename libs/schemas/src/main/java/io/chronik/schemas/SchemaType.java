package io.chronik.schemas;

/// The schema formats, under the names that the registry's REST API uses.
public enum SchemaType {
    AVRO,
    PROTOBUF,
    JSON
}
