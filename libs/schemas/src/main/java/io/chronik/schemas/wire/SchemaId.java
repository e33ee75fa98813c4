package io.chronik.schemas.wire;

import java.util.UUID;

/// How a record identifies its schema. The text form is for messages: `id 7`, or `GUID` and the GUID.
public sealed interface SchemaId {
    /// The number that one registry gave the schema.
    record Id(int value) implements SchemaId {
        @Override
        public String toString() {
            return "id " + value;
        }
    }

    /// The hash of the schema, which is the same in every registry.
    record Guid(UUID value) implements SchemaId {
        @Override
        public String toString() {
            return "GUID " + value;
        }
    }
}
