package io.chronik.partitions.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.records.BatchCheck;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.log.Batches;
import io.chronik.log.TestSettings;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.GapBatch;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.config.LogSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.net.RecordedConnection;
import io.chronik.net.RecordedRequest;
import io.chronik.partitions.RemoteStorage;
import io.chronik.partitions.TopicSettingsSource;
import io.chronik.partitions.api.AdvertisedAddress;
import io.chronik.partitions.api.records.DeleteRecordsHandler;
import io.chronik.partitions.api.records.LeaderHints;
import io.chronik.partitions.api.records.ListOffsetsHandler;
import io.chronik.partitions.api.records.NoTransactions;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.partitions.api.records.ProduceHandler;
import io.chronik.partitions.api.records.ProduceMeter;
import io.chronik.partitions.api.records.SilentMeter;
import io.chronik.partitions.fetch.FetchHandler;
import io.chronik.partitions.fetch.ReadAuthorizer;
import io.chronik.partitions.fetch.ReadReplicas;
import io.chronik.partitions.holds.NoHolds;
import io.chronik.replication.Partition;
import io.chronik.replication.append.Acks;
import io.chronik.replication.fetch.FetchResult;
import io.chronik.replication.fetch.FollowerPosition;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.DeleteRecordsRequest;
import org.apache.kafka.common.requests.DeleteRecordsResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.ProduceResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What clients see of a partition that has a leader and a follower. Here is node 1.
class ReplicatedReadsTest {
    @TempDir
    Path directory;

    private final RecordedConnection connection = new RecordedConnection();
    private OneNode node;
    private ClusterImage image = ClusterImage.EMPTY;
    private PartitionLookup lookup;
    private LeaderHints leaders;
    private boolean rackAware = true;

    @BeforeEach
    void open() {
        node = new OneNode(directory);
        AdvertisedAddress addresses = (id, _) -> Optional.of(new AdvertisedAddress.Endpoint("host" + id, 9092));
        lookup = new PartitionLookup(() -> image, id -> Optional.ofNullable(node.partitions.get(id.partition())));
        leaders = new LeaderHints(() -> image, addresses);
        PartitionImage state = new PartitionImage(List.of(1, 2), List.of(1, 2), 2, 1, 1);
        image = image.apply(new Command.AddNode(registered(1, "a")))
                .apply(new Command.AddNode(registered(2, "b")))
                .apply(new Command.CreateTopic("topic", node.topicId, List.of(state), new TreeMap<>()));
    }

    @AfterEach
    void close() {
        node.close();
    }

    private static NodeImage registered(int id, String rack) {
        return new NodeImage(id, 1, Uuid.randomUuid(), List.of(), rack, false);
    }

    private RecordedRequest fetch(int version, long offset, String rack, int maxWaitMs) {
        FetchHandler handler = new FetchHandler(
                lookup,
                new ReadReplicas(OneNode.SELF, () -> image, rackAware),
                leaders,
                new Random(1),
                node.time.pausableLane(),
                Runnable::run,
                new SilentMeter(),
                1 << 20,
                ReadAuthorizer.ALL,
                MemoryPool.unlimited(MemoryKind.FETCH_SESSIONS));
        FetchTopic topic = new FetchTopic()
                .setTopic(version < 13 ? "topic" : "")
                .setTopicId(version < 13 ? Uuid.ZERO_UUID : node.topicId)
                .setPartitions(List.of(new FetchPartition()
                        .setPartition(0)
                        .setFetchOffset(offset)
                        .setPartitionMaxBytes(1 << 20)));
        FetchRequestData data = new FetchRequestData()
                .setMaxWaitMs(maxWaitMs)
                .setMinBytes(1)
                .setMaxBytes(1 << 20)
                .setRackId(rack)
                .setSessionEpoch(-1)
                .setTopics(List.of(topic));
        RecordedRequest request = new RecordedRequest(new FetchRequest(data, (short) version), connection);
        handler.handle(request);
        return request;
    }

    private static PartitionData only(RecordedRequest request) {
        return request.answer(FetchResponse.class)
                .data()
                .responses()
                .getFirst()
                .partitions()
                .getFirst();
    }

    private static Errors error(RecordedRequest fetch) {
        return Errors.forCode(only(fetch).errorCode());
    }

    /// A follower with records at 0 and 1, of which its leader says that those below `highWatermark` are committed.
    private Partition follower(long highWatermark) {
        Partition partition = node.follower(0, 1);
        for (long offset = 0; offset < 2; offset++) {
            MemoryRecords batch = OneNode.batch("record " + offset);
            for (var each : batch.batches()) {
                each.setLastOffset(offset);
                each.setPartitionLeaderEpoch(1);
            }
            receive(partition, batch, highWatermark);
        }
        return partition;
    }

    private void receive(Partition partition, MemoryRecords records, long highWatermark) {
        long fetchId = node.points.getLast().fetchId();
        partition
                .lane()
                .execute(() -> partition.onFetched(
                        new FetchResult.Records(fetchId, records, highWatermark, LogStart.confirmed(0))));
        node.syncer.runRound();
    }

    @Test
    void aConsumerOfACompactedTopicGetsOneOfAdjacentEmptyBatches() {
        Partition partition = node.follower(0, 1);
        partition.lane().execute(() -> partition.configure(TestSettings.compacted(1 << 20), 1));
        for (long offset = 0; offset < 3; offset++)
            receive(partition, MemoryRecords.readableRecords(GapBatch.of(offset, offset + 1, 1)), 3);

        RecordedRequest request = fetch(18, 0, "", 0);

        assertThat(only(request).records().sizeInBytes()).isEqualTo(BatchHeader.SIZE);
    }

    @Test
    void aConsumerGetsNoLoneEmptyBatchIfRecordsFollowInTheNextSegment() {
        Partition partition = node.follower(0, 1);
        receive(partition, MemoryRecords.readableRecords(GapBatch.of(0, 5, 1)), 5);
        partition.lane().execute(partition.tiering()::roll);
        MemoryRecords next = MemoryRecords.withRecords(5, Compression.NONE, 1, new SimpleRecord(new byte[1]));
        receive(partition, next, 6);

        RecordedRequest request = fetch(18, 0, "", 0);

        assertThat(only(request).records().sizeInBytes()).isEqualTo(next.sizeInBytes());
    }

    @Test
    void aFollowerServesUpToItsOwnHighWatermark() {
        // Given
        follower(1);
        int oneBatchBytes = OneNode.batch("record 0").sizeInBytes();

        // When
        RecordedRequest request = fetch(18, 0, "", 0);

        // Then
        assertThat(error(request)).isEqualTo(Errors.NONE);
        assertThat(only(request).highWatermark()).isEqualTo(1);
        assertThat(only(request).records().sizeInBytes()).isEqualTo(oneBatchBytes);
    }

    @Test
    void aFetchWaitsUntilTheFollowerLearnsThatMoreIsCommitted() {
        // Given
        Partition partition = follower(1);
        RecordedRequest request = fetch(18, 1, "", 500);
        assertThat(request.waits()).isTrue();

        // When
        receive(partition, MemoryRecords.EMPTY, 2);

        // Then
        assertThat(only(request).records().sizeInBytes()).isPositive();
    }

    @Test
    void aConsumerThatIsFurtherThanTheFollowerIsNotSentBack() {
        // Given
        follower(2);

        // When
        RecordedRequest request = fetch(18, 5, "", 0);

        // Then
        assertThat(error(request)).isEqualTo(Errors.OFFSET_NOT_AVAILABLE);
    }

    @Test
    void aClientThatDoesNotKnowFollowersIsServedByTheLeaderOnly() {
        // Given
        follower(2);

        // When
        RecordedRequest request = fetch(10, 0, "", 0);

        // Then
        assertThat(error(request)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void aFollowerOutOfSyncSendsConsumersToTheLeader() {
        // Given
        Partition partition = follower(2);
        OneNode.assign(partition, OneNode.OTHER, 2, List.of(OneNode.OTHER));

        // When
        RecordedRequest request = fetch(18, 0, "", 0);

        // Then
        assertThat(error(request)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(only(request).currentLeader().leaderId()).isEqualTo(OneNode.OTHER);
        assertThat(only(request).currentLeader().leaderEpoch()).isEqualTo(1);
        var endpoint =
                request.answer(FetchResponse.class).data().nodeEndpoints().find(OneNode.OTHER);
        assertThat(endpoint.host()).isEqualTo("host2");
        assertThat(endpoint.rack()).isEqualTo("b");
    }

    @Test
    void aNodeThatIsToldSoSendsNobodyToAFollower() {
        // Given
        rackAware = false;
        Partition partition = node.leader(0, 1);
        node.append(partition, "a");

        // When
        RecordedRequest far = fetch(18, 0, "b", 0);

        // Then
        assertThat(only(far).preferredReadReplica()).isEqualTo(-1);
    }

    @Test
    void aLeaderSendsAConsumerToTheFollowerInItsRack() {
        // Given
        Partition partition = node.leader(0, 1);
        node.append(partition, "a");

        // When
        RecordedRequest far = fetch(18, 0, "b", 500);
        RecordedRequest near = fetch(18, 0, "a", 0);
        RecordedRequest elsewhere = fetch(18, 0, "c", 0);

        // Then
        assertThat(only(far).preferredReadReplica()).isEqualTo(OneNode.OTHER);
        assertThat(only(near).preferredReadReplica()).isEqualTo(-1);
        assertThat(only(elsewhere).preferredReadReplica()).isEqualTo(-1);
    }

    private static final short LATEST = ApiKeys.PRODUCE.latestVersion(false);

    private RecordedRequest produce(int acks, ProduceMeter meter) {
        return produce(LATEST, 0, acks, OneNode.batch("a"), meter);
    }

    private RecordedRequest produce(short version, int partition, int acks, MemoryRecords records, ProduceMeter meter) {
        ProduceRequestData data = new ProduceRequestData().setAcks((short) acks).setTimeoutMs(1_000);
        data.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(version < 13 ? "topic" : "")
                        .setTopicId(version < 13 ? Uuid.ZERO_UUID : node.topicId)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setIndex(partition)
                                .setRecords(records))));
        RecordedRequest request =
                new RecordedRequest(RecordedRequest.received(ApiKeys.PRODUCE, version, data), connection);
        new ProduceHandler(lookup, leaders, NoTransactions.GATE, BatchCheck.Source.NONE, meter).handle(request);
        return request;
    }

    @Test
    void aProducerIsToldWhoLeads() {
        // Given
        follower(0);

        // When
        RecordedRequest request = produce(-1, new SilentMeter());

        // Then
        var answer = request.answer(ProduceResponse.class).data();
        var slot = answer.responses().iterator().next().partitionResponses().getFirst();
        assertThat(Errors.forCode(slot.errorCode())).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(slot.currentLeader().leaderId()).isEqualTo(OneNode.OTHER);
        assertThat(answer.nodeEndpoints().find(OneNode.OTHER).port()).isEqualTo(9092);
    }

    @Test
    void whatIsNotThereIsSaidBeforeWhatIsWrongWithTheRequest() {
        node.leader(0, 1);

        assertThat(errors(produce(LATEST, 0, 5, OneNode.batch("a"), new SilentMeter())))
                .containsOnlyKeys(Errors.INVALID_REQUIRED_ACKS);
        assertThat(errors(produce(LATEST, 7, 5, OneNode.batch("a"), new SilentMeter())))
                .containsOnlyKeys(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    private static Map<Errors, Integer> errors(RecordedRequest request) {
        return request.answer(ProduceResponse.class).errorCounts();
    }

    @Test
    void zstdIsNotTakenFromAClientThatIsTooOldToReadIt() {
        // Given
        node.leader(0, 1);
        MemoryRecords zstd =
                MemoryRecords.withRecords(Compression.zstd().build(), new SimpleRecord(1_000, new byte[100]));

        // When
        RecordedRequest old = produce((short) 6, 0, 1, zstd, new SilentMeter());
        RecordedRequest young = produce((short) 7, 0, 1, zstd, new SilentMeter());
        node.syncer.runRound();

        // Then
        assertThat(errors(old)).containsOnlyKeys(Errors.UNSUPPORTED_COMPRESSION_TYPE);
        assertThat(errors(young)).containsOnlyKeys(Errors.NONE);
    }

    @Test
    void aBatchThatIsCutOffIsInvalidWhateverItsCompression() {
        // Given
        node.leader(0, 1);
        ByteBuffer zstd = MemoryRecords.withRecords(Compression.zstd().build(), new SimpleRecord(1_000, new byte[100]))
                .buffer();

        for (int sizeBytes : new int[] {25, zstd.remaining() - 1}) {
            // When
            MemoryRecords part = MemoryRecords.readableRecords(zstd.slice(0, sizeBytes));
            RecordedRequest request = produce((short) 6, 0, 1, part, new SilentMeter());

            // Then
            assertThat(errors(request)).containsOnlyKeys(Errors.INVALID_RECORD);
        }
    }

    @Test
    void whatFailsWhileAProducerIsAnsweredIsNotThePartitionsFailure() {
        // Given
        Partition partition = node.leader(0, 1);
        ProduceMeter broken = new ProduceMeter() {
            @Override
            public void onProduced(String topic, int batches, int failed, long sizeBytes) {
                throw new IllegalStateException("cannot count");
            }
        };

        // When
        RecordedRequest unlucky = produce(1, broken);
        RecordedRequest next = produce(1, new SilentMeter());
        node.syncer.runRound();

        // Then
        assertThat(errors(unlucky)).containsOnlyKeys(Errors.UNKNOWN_SERVER_ERROR);
        var answer =
                next.answer(ProduceResponse.class).data().responses().iterator().next();
        assertThat(answer.partitionResponses().getFirst().baseOffset()).isEqualTo(1);
        assertThat(partition.view().log().endOffset()).isEqualTo(2);
    }

    private ListOffsetsPartitionResponse listOffsets(int version, long timestamp) {
        return listOffsets(version, timestamp, IsolationLevel.READ_UNCOMMITTED);
    }

    private ListOffsetsPartitionResponse listOffsets(int version, long timestamp, IsolationLevel isolation) {
        ListOffsetsRequestData data = new ListOffsetsRequestData()
                .setIsolationLevel(isolation.id())
                .setReplicaId(-1)
                .setTopics(List.of(new ListOffsetsTopic()
                        .setName("topic")
                        .setPartitions(List.of(
                                new ListOffsetsPartition().setPartitionIndex(0).setTimestamp(timestamp)))));
        RecordedRequest request =
                new RecordedRequest(RecordedRequest.received(ApiKeys.LIST_OFFSETS, version, data), connection);
        new ListOffsetsHandler(lookup, Runnable::run, node.time.pausableLane()).handle(request);
        return request.answer(ListOffsetsResponse.class)
                .data()
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
    }

    private static FollowerPosition at(int leaderEpoch, long offset, long startOffset) {
        return new FollowerPosition(OneNode.OTHER, 1, leaderEpoch, offset, offset == 0 ? -1 : 1, startOffset);
    }

    @Test
    void aLookupByTimeFindsNothingOfAnOpenTransactionForAReaderOfCommittedRecords() {
        // Given
        Partition partition = node.leader(0, 1);
        partition.lane().execute(() -> {
            partition.admitTransaction(7, (short) 0, true, partition.view());
            MemoryRecords open = Batches.transactional(7, 0, 0, Batches.record(1_000, "key", "open"));
            partition.append(open, Acks.ALL, 30_000, _ -> {});
        });
        node.syncer.runRound();
        partition.lane().execute(() -> partition.onFollowerFetch(at(1, 1, 0)));

        // Then
        assertThat(listOffsets(10, 5, IsolationLevel.READ_UNCOMMITTED).offset()).isZero();
        assertThat(listOffsets(10, 5, IsolationLevel.READ_COMMITTED).offset()).isEqualTo(-1);
    }

    @Test
    void aNewLeaderDoesNotSayWhereTheEndIsUntilItKnows() {
        // Given
        Partition partition = node.leader(0, 1);
        node.append(partition, "a");
        node.syncer.runRound();
        OneNode.assign(partition, OneNode.SELF, 2, List.of(OneNode.SELF, OneNode.OTHER));

        // When
        short atOnce = listOffsets(10, ListOffsetsRequest.LATEST_TIMESTAMP).errorCode();
        short toAnOldClient =
                listOffsets(4, ListOffsetsRequest.LATEST_TIMESTAMP).errorCode();
        short byTime = listOffsets(10, 5).errorCode();
        ListOffsetsPartitionResponse earliest = listOffsets(10, ListOffsetsRequest.EARLIEST_TIMESTAMP);
        partition.lane().execute(() -> partition.onFollowerFetch(at(2, 1, 0)));
        ListOffsetsPartitionResponse later = listOffsets(10, ListOffsetsRequest.LATEST_TIMESTAMP);

        // Then
        assertThat(Errors.forCode(atOnce)).isEqualTo(Errors.OFFSET_NOT_AVAILABLE);
        assertThat(Errors.forCode(toAnOldClient)).isEqualTo(Errors.LEADER_NOT_AVAILABLE);
        assertThat(Errors.forCode(byTime)).isEqualTo(Errors.OFFSET_NOT_AVAILABLE);
        assertThat(earliest.offset()).isZero();
        assertThat(later.offset()).isEqualTo(1);
    }

    /// The last of `offsets` counts.
    private RecordedRequest deleteRecords(long... offsets) {
        List<DeleteRecordsPartition> partitions = LongStream.of(offsets)
                .mapToObj(offset ->
                        new DeleteRecordsPartition().setPartitionIndex(0).setOffset(offset))
                .toList();
        DeleteRecordsRequestData data = new DeleteRecordsRequestData()
                .setTimeoutMs(1_000)
                .setTopics(List.of(new DeleteRecordsTopic().setName("topic").setPartitions(partitions)));
        RecordedRequest request =
                new RecordedRequest(new DeleteRecordsRequest.Builder(data).build((short) 2), connection);
        new DeleteRecordsHandler(lookup, new DefaultSettings(), NoHolds.create(), RemoteStorage.NONE, Runnable::run)
                .handle(request);
        return request;
    }

    private static final class DefaultSettings implements TopicSettingsSource {
        @Override
        public LogSettings logSettings(ClusterImage image, String topic) {
            return LogSettings.defaults();
        }

        @Override
        public int minInSyncReplicas(ClusterImage image, String topic) {
            return 1;
        }
    }

    private static DeleteRecordsPartitionResult deleted(RecordedRequest request) {
        return request.answer(DeleteRecordsResponse.class)
                .data()
                .topics()
                .iterator()
                .next()
                .partitions()
                .iterator()
                .next();
    }

    @Test
    void aPartitionThatIsNamedTwiceIsDeletedFromOnce() {
        // Given
        Partition partition = leaderWithCommitted();

        // When
        RecordedRequest request = deleteRecords(2, 1);
        partition.lane().execute(() -> partition.onFollowerFetch(at(1, 2, 1)));

        // Then
        assertThat(request.answer(DeleteRecordsResponse.class)
                        .data()
                        .topics()
                        .iterator()
                        .next()
                        .partitions())
                .hasSize(1);
        assertThat(deleted(request).lowWatermark()).isEqualTo(1);
    }

    private Partition leaderWithCommitted() {
        Partition partition = node.leader(0, 1);
        node.append(partition, "a");
        node.append(partition, "b");
        node.syncer.runRound();
        partition.lane().execute(() -> partition.onFollowerFetch(at(1, 2, 0)));
        return partition;
    }

    @Test
    void recordsAreDeletedWhenTheFollowersHaveDeletedThemToo() {
        // Given
        Partition partition = leaderWithCommitted();
        RecordedRequest request = deleteRecords(1);
        boolean waited = request.waits();

        // When
        partition.lane().execute(() -> partition.onFollowerFetch(at(1, 2, 1)));

        // Then
        assertThat(waited).isTrue();
        assertThat(deleted(request).lowWatermark()).isEqualTo(1);
    }

    @Test
    void aFollowerThatDoesNotDeleteInTimeIsTold() {
        // Given
        leaderWithCommitted();
        RecordedRequest request = deleteRecords(1);

        // When
        node.time.advance(1_000);

        // Then
        assertThat(Errors.forCode(deleted(request).errorCode())).isEqualTo(Errors.REQUEST_TIMED_OUT);
    }
}
