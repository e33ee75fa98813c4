package io.chronik.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class InternalTopicsTest {
    @Test
    void theSchemaTopicIsInternalButAnExternalRegistrysIsNot() {
        assertThat(List.of("__consumer_offsets", "__chronik_schemas", "_schemas"))
                .filteredOn(InternalTopics::contains)
                .containsExactly("__consumer_offsets", "__chronik_schemas");
    }

    /// Name, partitions, replicas, metadata version and configs.
    @Test
    void theTopicsAreCreatedAsByEarlierReleases() {
        assertThat(InternalTopics.NAMES)
                .map(name -> describe(InternalTopics.define(name, Map.of())))
                .containsExactly(
                        "__consumer_offsets 50 3 1 {cleanup.policy=compact, compression.type=producer,"
                                + " segment.bytes=104857600}",
                        "__transaction_state 50 3 2 {cleanup.policy=compact, compression.type=uncompressed,"
                                + " segment.bytes=104857600, unclean.leader.election.enable=false}",
                        "__share_group_state 50 3 6 {chronik.deletion.protection=true, cleanup.policy=delete,"
                                + " compression.type=producer, max.message.bytes=4194304, retention.bytes=-1,"
                                + " retention.ms=-1, segment.bytes=8388608}",
                        "__chronik_schemas 1 3 4 {chronik.durability=fsync, cleanup.policy=compact,"
                                + " compression.type=uncompressed, delete.retention.ms=86400000,"
                                + " max.message.bytes=16777216, segment.bytes=33554432,"
                                + " unclean.leader.election.enable=false}",
                        "__chronik_redrive 1 3 6 {chronik.deletion.protection=true, cleanup.policy=compact,"
                                + " compression.type=uncompressed, max.message.bytes=8388608, segment.bytes=16777216,"
                                + " unclean.leader.election.enable=false}");
    }

    @Test
    void theDefaultsOfPartitionsAndSegmentsAreThoseOfTheCatalog() {
        Map<String, String> defaults = new HashMap<>();
        for (var key : new KafkaConfigCatalog().keys(ConfigResource.Type.BROKER)) {
            if (key.name().matches(".+[.](num.partitions|segment.bytes)"))
                defaults.put(key.name(), String.valueOf(key.defaultValue()));
        }

        assertThat(defaults).containsKey("share.coordinator.state.topic.segment.bytes");
        for (String name : InternalTopics.NAMES)
            assertThat(InternalTopics.define(name, defaults)).isEqualTo(InternalTopics.define(name, Map.of()));
    }

    @Test
    void aTopicFollowsItsOwnSettings() {
        Map<String, String> settings = Map.of(
                "offsets.topic.replication.factor", "5",
                "offsets.topic.num.partitions", "7",
                "share.coordinator.state.topic.num.partitions", "4 ",
                "share.coordinator.state.topic.min.isr", "2",
                "share.coordinator.state.topic.segment.bytes", "1");

        assertThat(describe(InternalTopics.define(InternalTopics.REDRIVE, settings)))
                .startsWith("__chronik_redrive 1 5 ");
        assertThat(describe(InternalTopics.define("__share_group_state", settings)))
                .startsWith("__share_group_state 4 3 ")
                .contains("min.insync.replicas=2", "segment.bytes=1048576", "max.message.bytes=1048576");
    }

    private static String describe(InternalTopics.InternalTopic topic) {
        return topic.name() + " " + topic.partitionCount() + " " + topic.replicationFactor() + " " + topic.level() + " "
                + new TreeMap<>(topic.configs());
    }

    @Test
    void aReplayPassesOverTransactionMarkers() {
        // Given
        var marker = new EndTransactionMarker(ControlRecordType.ABORT, 0);
        var record = new SimpleRecord(new byte[1]);
        ByteBuffer log = ByteBuffer.allocate(1_000)
                .put(MemoryRecords.withRecords(0, Compression.NONE, record, record)
                        .buffer())
                .put(MemoryRecords.withEndTransactionMarker(2, 0, 0, 7, (short) 0, marker)
                        .buffer());
        List<Long> offsets = new ArrayList<>();

        // When
        long nextOffset = InternalTopics.replay(
                MemoryRecords.readableRecords(log.flip()), 1, 9, one -> offsets.add(one.offset()));

        // Then
        assertThat(offsets).containsExactly(1L);
        assertThat(nextOffset).isEqualTo(3);
    }

    @Test
    void theSchemaTopicRejectsConfigsThatCouldLoseOrRejectSchemas() {
        Map<String, String> safe = Map.of(
                "cleanup.policy",
                "compact",
                "unclean.leader.election.enable",
                "false",
                "max.message.bytes",
                "16777216");
        InternalTopics.checkConfigs(InternalTopics.SCHEMAS, safe);
        InternalTopics.checkConfigs("orders", Map.of());
        Map.of(
                        "cleanup.policy",
                        "compact,delete",
                        "unclean.leader.election.enable",
                        "true",
                        "max.message.bytes",
                        "100",
                        "chronik.durability",
                        "page-cache")
                .forEach((name, value) -> {
                    Map<String, String> configs = new HashMap<>(safe);
                    configs.put(name, value);
                    assertThatThrownBy(() -> InternalTopics.checkConfigs(InternalTopics.SCHEMAS, configs))
                            .hasMessageContaining(name);
                });
    }

    @Test
    void aDefaultOfPageCacheDoesNotApplyToInternalTopics() {
        EffectiveConfig config = new EffectiveConfig(
                new KafkaConfigCatalog(), ClusterImage.EMPTY, 1, Map.of("chronik.durability", "page-cache"));

        assertThat(List.of(
                        "orders",
                        "__consumer_offsets",
                        "__transaction_state",
                        "__share_group_state",
                        InternalTopics.SCHEMAS,
                        InternalTopics.REDRIVE))
                .filteredOn(topic -> !config.topicValue(topic, "chronik.durability")
                        .orElseThrow()
                        .equals("fsync"))
                .containsExactly("orders");
    }
}
