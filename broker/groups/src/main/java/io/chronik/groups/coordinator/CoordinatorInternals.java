package io.chronik.groups.coordinator;

import io.chronik.groups.coordinator.coverage.CoveredPartitions;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard;
import org.apache.kafka.coordinator.group.GroupMetadataManager;
import org.apache.kafka.coordinator.group.OffsetAndMetadata;
import org.apache.kafka.coordinator.group.OffsetMetadataManager;

/// Reads private fields of Kafka's group coordinator. Its API can neither tell which topic id an offset belongs to,
/// write an offset of a group that has members, nor run another operation on a shard. `CoordinatorInternalsTest` fails
/// if a new version of the library changes one of the fields. Use a shard's state within an operation only.
final class CoordinatorInternals {
    private CoordinatorInternals() {}

    /// Runs the operations of `library`.
    static CoordinatorRuntime<GroupCoordinatorShard, CoordinatorRecord> runtime(GroupCoordinator library) {
        return field(library, "runtime");
    }

    static GroupMetadataManager groups(GroupCoordinatorShard shard) {
        return field(shard, "groupMetadataManager");
    }

    static CoveredPartitions coveredPartitions(GroupCoordinatorShard shard) {
        GroupMetadataManager groups = groups(shard);
        return new CoveredPartitions(groups, field(groups, "shareGroupStatePartitionMetadata"));
    }

    /// The shard's latest offsets by group, topic name and partition.
    static Map<String, Map<String, Map<Integer, OffsetAndMetadata>>> offsets(GroupCoordinatorShard shard) {
        OffsetMetadataManager manager = field(shard, "offsetMetadataManager");
        Object offsets = field(manager, "offsets");
        return field(offsets, "offsetsByGroup");
    }

    /// The offsets of each open transaction by producer id, group, topic name and partition.
    static Map<Long, Map<String, Map<String, Map<Integer, OffsetAndMetadata>>>> pendingOffsets(
            GroupCoordinatorShard shard) {
        OffsetMetadataManager manager = field(shard, "offsetMetadataManager");
        Map<Long, Object> byProducer = field(manager, "pendingTransactionalOffsets");
        Map<Long, Map<String, Map<String, Map<Integer, OffsetAndMetadata>>>> pending = new TreeMap<>();
        byProducer.forEach((producerId, offsets) -> pending.put(producerId, field(offsets, "offsetsByGroup")));
        return pending;
    }

    static void startTimeout(GroupCoordinatorShard shard, String name, String groupId, String memberId) {
        try {
            Method method = GroupMetadataManager.class.getDeclaredMethod(name, String.class, String.class);
            method.setAccessible(true);
            method.invoke(groups(shard), groupId, memberId);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot call " + name + " of Kafka's group coordinator", e);
        }
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The callers know the fields' types.
    private static <T> T field(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return (T) field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Kafka's group coordinator has no field " + name, e);
        }
    }
}
