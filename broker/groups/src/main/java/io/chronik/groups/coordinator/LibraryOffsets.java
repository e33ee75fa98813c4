package io.chronik.groups.coordinator;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard;
import org.apache.kafka.coordinator.group.OffsetAndMetadata;
import org.apache.kafka.coordinator.group.OffsetMetadataManager;

/// Reaches the committed offsets inside Kafka's group coordinator. Its API can neither tell which topic id an offset
/// belongs to nor write an offset of a group that has members, so this reads five private fields.
/// `TrashedOffsetsTest` fails if a new version of the library renames one.
final class LibraryOffsets {
    private LibraryOffsets() {}

    /// Runs the operations of `library`.
    static CoordinatorRuntime<GroupCoordinatorShard, CoordinatorRecord> runtime(GroupCoordinator library) {
        return field(library, "runtime");
    }

    /// The shard's latest offsets by group, topic name and partition. Read them within an operation only.
    static Map<String, Map<String, Map<Integer, OffsetAndMetadata>>> of(GroupCoordinatorShard shard) {
        OffsetMetadataManager manager = field(shard, "offsetMetadataManager");
        Object offsets = field(manager, "offsets");
        return field(offsets, "offsetsByGroup");
    }

    /// The same for the offsets of each open transaction.
    static List<Map<String, Map<String, Map<Integer, OffsetAndMetadata>>>> pendingIn(GroupCoordinatorShard shard) {
        OffsetMetadataManager manager = field(shard, "offsetMetadataManager");
        Map<Long, Object> byProducer = field(manager, "pendingTransactionalOffsets");
        List<Map<String, Map<String, Map<Integer, OffsetAndMetadata>>>> pending = new ArrayList<>();
        for (Object offsets : byProducer.values()) pending.add(field(offsets, "offsetsByGroup"));
        return pending;
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The callers know the fields' types.
    static <T> T field(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return (T) field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Kafka's group coordinator has no field " + name, e);
        }
    }
}
