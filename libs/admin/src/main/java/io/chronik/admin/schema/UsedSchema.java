package io.chronik.admin.schema;

import io.chronik.schemas.SchemaType;
import io.chronik.schemas.wire.SchemaId;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// The schema that a key or value was decoded with, by the id or the GUID that the record names.
///
/// @param messageIndexes the path to a Protobuf message other than the first
public record UsedSchema(
        SchemaType type, Optional<Integer> id, Optional<String> guid, Optional<List<Integer>> messageIndexes) {
    static UsedSchema of(SchemaType type, SchemaId id, List<Integer> messagePath) {
        Optional<List<Integer>> indexes = messagePath.isEmpty() ? Optional.empty() : Optional.of(messagePath);
        return switch (id) {
            case SchemaId.Id(int number) -> new UsedSchema(type, Optional.of(number), Optional.empty(), indexes);
            case SchemaId.Guid(UUID guid) ->
                new UsedSchema(type, Optional.empty(), Optional.of(guid.toString()), indexes);
        };
    }
}
