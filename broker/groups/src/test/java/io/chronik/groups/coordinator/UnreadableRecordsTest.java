package io.chronik.groups.coordinator;

import static io.chronik.groups.coordinator.GroupNode.await;
import static io.chronik.groups.coordinator.GroupNode.errorOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.coordinators.InMemoryCoordinatorLog;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// A client that calls itself an administrator may write into `__consumer_offsets` what it likes, and a newer release
/// may have written there before.
class UnreadableRecordsTest {
    private static final byte[] KEY = commitKey("g");

    private static byte[] commitKey(String group) {
        return bytes(
                OffsetCommitKey.HIGHEST_SUPPORTED_VERSION,
                new OffsetCommitKey().setGroup(group).setTopic("t").setPartition(0));
    }

    private static byte[] bytes(int version, ApiMessage message) {
        return MessageUtil.toVersionPrefixedBytes((short) version, message);
    }

    private static byte[] withVersion(int version, byte[] bytes) {
        ByteBuffer changed = ByteBuffer.wrap(bytes.clone());
        changed.putShort(0, (short) version);
        return changed.array();
    }

    private static Arguments written(String what, byte @Nullable [] key, byte @Nullable [] value) {
        return Arguments.of(what, MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(key, value)));
    }

    static Stream<Arguments> odd() {
        byte[] value = bytes(3, new OffsetCommitValue().setOffset(99));
        return Stream.of(
                written("no key", null, value),
                written("an empty key", new byte[0], value),
                written("text", "key".getBytes(UTF_8), "value".getBytes(UTF_8)),
                written("an unknown type", withVersion(999, KEY), value),
                written("a negative type", withVersion(-1, KEY), value),
                written("a truncated key", new byte[] {0, 1, 0, 90, 'g'}, value),
                written("an empty value", KEY, new byte[0]),
                written("a truncated value", KEY, new byte[] {0, 3, 0}),
                written("a value of a version below all", KEY, withVersion(-7, value)),
                written(
                        "a member of a group that does not exist",
                        bytes(
                                8,
                                new ConsumerGroupCurrentMemberAssignmentKey()
                                        .setGroupId("none")
                                        .setMemberId("m")),
                        bytes(0, new ConsumerGroupCurrentMemberAssignmentValue().setMemberEpoch(1))),
                Arguments.of("a damaged gzip batch", damaged()));
    }

    private static MemoryRecords damaged() {
        MemoryRecords records = MemoryRecords.withRecords(
                Compression.gzip().build(),
                new SimpleRecord(KEY, Uuid.randomUuid().toString().getBytes(UTF_8)));
        ByteBuffer bytes = records.buffer();
        for (int at = bytes.limit() - 40; at < bytes.limit(); at++) bytes.put(at, (byte) 0x55);
        return records;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("odd")
    void aRecordThatCanNotBeReadKeepsNoGroupAway(String what, MemoryRecords odd) {
        // Given
        InMemoryCoordinatorLog log = new InMemoryCoordinatorLog();
        Consumer<GroupNode> commits = node -> {
            assertThat(errorOf(await(node.commit("g", "t", node.committed("g", "t") + 5))))
                    .isEqualTo(Errors.NONE);
        };
        try (GroupNode before = new GroupNode(log, Map.of()).started()) {
            commits.accept(before);
            log.append(GroupNode.offsets(before.coordinator.partitionFor("g")), odd);
        }

        // When
        try (GroupNode node = new GroupNode(log, Map.of()).started()) {

            // Then
            assertThat(node.committed("g", "t")).isEqualTo(4);
            commits.accept(node);
            assertThat(node.committed("g", "t")).isEqualTo(9);
        }
    }
}
