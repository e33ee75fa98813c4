package io.chronik.partitions.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Wakeups;
import io.chronik.host.lane.VirtualTime;
import io.chronik.log.config.LogSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.net.RecordedConnection;
import io.chronik.net.RecordedRequest;
import io.chronik.replication.Assignment;
import io.chronik.replication.Partition;
import io.chronik.replication.append.AppendOutcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ReplicaState;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaSessionTest {
    private static final int FOLLOWER = OneNode.OTHER;
    private static final long NODE_EPOCH = 5;
    private static final short VERSION = 18;

    @TempDir
    Path directory;

    private OneNode node;
    private VirtualTime.PausableLane sessionLane;
    private VirtualTime.PausableLane diskReader;
    private VirtualTime.PausableLane pacedReader;
    private ReplicaFetchHandler handler;
    private ClusterImage image = ClusterImage.EMPTY;
    private final ReplicationThrottle throttle = new ReplicationThrottle(_ -> {});
    private final RecordedConnection connection = new RecordedConnection();
    private int sessionId;
    private int sessionEpoch;
    private int maxWaitMs = 500;

    @BeforeEach
    void open() {
        node = new OneNode(directory);
        sessionLane = node.time.pausableLane();
        pacedReader = node.time.pausableLane();
        diskReader = node.time.pausableLane();
        handler = new ReplicaFetchHandler(
                node::find,
                () -> image,
                _ -> sessionLane,
                diskReader::execute,
                pacedReader::execute,
                new Random(1),
                OneNode.MAX_LAG_MS,
                throttle);
    }

    @AfterEach
    void close() {
        connection.close();
        node.close();
    }

    private final class Asked {
        private final RecordedRequest request;

        Asked(FetchRequest body) {
            this.request = new RecordedRequest(body, connection);
        }

        boolean waits() {
            return request.waits();
        }

        FetchResponseData answer() {
            return request.answer(FetchResponse.class).data();
        }

        Errors error() {
            return Errors.forCode(answer().errorCode());
        }

        List<PartitionData> partitions() {
            return answer().responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .toList();
        }

        PartitionData only() {
            assertThat(partitions()).hasSize(1);
            return partitions().getFirst();
        }
    }

    private static FetchPartition at(int partition, int leaderEpoch, long offset, int lastEpoch, long highWatermark) {
        return new FetchPartition()
                .setPartition(partition)
                .setCurrentLeaderEpoch(leaderEpoch)
                .setFetchOffset(offset)
                .setLastFetchedEpoch(lastEpoch)
                .setLogStartOffset(0)
                .setHighWatermark(highWatermark)
                .setPartitionMaxBytes(1 << 20);
    }

    private static FetchPartition at(int partition, long offset) {
        return at(partition, 1, offset, offset == 0 ? -1 : 1, Long.MAX_VALUE);
    }

    private Asked send(long nodeEpoch, int maxBytes, FetchPartition... partitions) {
        FetchRequestData data = new FetchRequestData()
                .setReplicaState(new ReplicaState().setReplicaId(FOLLOWER).setReplicaEpoch(nodeEpoch))
                .setMaxWaitMs(maxWaitMs)
                .setMinBytes(1)
                .setMaxBytes(maxBytes)
                .setSessionId(sessionId)
                .setSessionEpoch(sessionEpoch++)
                .setTopics(
                        partitions.length == 0
                                ? List.of()
                                : List.of(new FetchTopic()
                                        .setTopicId(node.topicId)
                                        .setPartitions(List.of(partitions))));
        Asked asked = new Asked(new FetchRequest(data, VERSION));
        handler.handle(asked.request);
        return asked;
    }

    private Asked fetch(FetchPartition... partitions) {
        return send(NODE_EPOCH, 4 << 20, partitions);
    }

    private Asked openSession(FetchPartition... partitions) {
        sessionId = 0;
        sessionEpoch = 0;
        Asked opening = fetch(partitions);
        sessionId = opening.answer().sessionId();
        return opening;
    }

    @Test
    void whatWasSentIsNotSentAgainUntilItIsAskedFor() {
        // Given
        Partition partition = node.leader(0, 1);
        openSession(at(0, 0));
        Asked first = fetch();
        node.append(partition, "a");
        assertThat(first.only().records().sizeInBytes()).isPositive();

        // When
        Asked second = fetch();
        node.append(partition, "b");

        // Then
        assertThat(second.waits()).isTrue();
        Asked third = fetch(at(0, 1));
        assertThat(second.partitions()).isEmpty();
        assertThat(third.only().records().sizeInBytes()).isPositive();
    }

    @Test
    void anAcknowledgementCountsAtOnceWhileARequestWaits() {
        // Given
        Partition partition = node.leader(0, 1);
        openSession(at(0, 0));
        fetch();
        node.append(partition, "a");
        node.syncer.runRound();
        Asked waiting = fetch();
        assertThat(waiting.waits()).isTrue();
        assertThat(node.outcomes).isEmpty();

        // When
        fetch(at(0, 1));

        // Then
        assertThat(node.outcomes)
                .hasOnlyElementsOfType(AppendOutcome.Committed.class)
                .hasSize(1);
    }

    @Test
    void aRequestWaitsForItsTimeAndNoLonger() {
        // Given
        node.leader(0, 1);
        openSession(at(0, 0));
        Asked asked = fetch();

        // When
        node.time.advance(499);
        boolean waited = asked.waits();
        node.time.advance(1);

        // Then
        assertThat(waited).isTrue();
        assertThat(asked.partitions()).isEmpty();
    }

    @Test
    void idlePartitionsCostNothing() {
        // Given
        int count = 5_000;
        FetchPartition[] all = new FetchPartition[count];
        for (int i = 0; i < count; i++) {
            node.leader(i, 1);
            all[i] = at(i, 0);
        }
        openSession(all);
        int partitionEvents =
                node.lanes.values().stream().mapToInt(lane -> lane.executed()).sum();
        int sessionEvents = sessionLane.executed();

        // When
        for (int i = 0; i < 2; i++) {
            fetch();
            node.time.advance(500);
        }

        // Then
        assertThat(node.lanes.values().stream()
                        .mapToInt(lane -> lane.executed())
                        .sum())
                .isEqualTo(partitionEvents);
        assertThat(sessionLane.executed() - sessionEvents).isLessThan(10);
    }

    @Test
    void aFollowerThatWaitsForMoreStaysInSync() {
        // Given
        Partition partition = node.leader(0, 1);
        openSession(at(0, 0));
        for (int i = 0; i < 60; i++) {
            fetch();
            node.time.advance(500);
        }

        // When
        node.append(partition, "after half a minute");
        partition.lane().execute(partition::checkIsr);

        // Then
        assertThat(node.proposals).isEmpty();
    }

    @Test
    void aFollowerIsNotHeldForSoLongThatItSeemsToLag() {
        // Given
        node.leader(0, 1);
        openSession(at(0, 0));
        maxWaitMs = (int) OneNode.MAX_LAG_MS;

        // When
        Asked fetch = fetch();
        node.time.advance(OneNode.MAX_LAG_MS / 4);

        // Then
        assertThat(fetch.waits()).isFalse();
    }

    @Test
    void aFollowerThatIsSilentDoesNotStayInSync() {
        // Given
        Partition partition = node.leader(0, 1);
        openSession(at(0, 0));
        node.time.advance(OneNode.MAX_LAG_MS + 1);

        // When
        node.append(partition, "a");
        partition.lane().execute(partition::checkIsr);

        // Then
        assertThat(node.proposals).hasSize(1);
    }

    @Test
    void aProcessThatHasBeenReplacedDoesNotCount() {
        // Given
        Partition partition = node.leader(0, 1);
        node.append(partition, "a");
        node.syncer.runRound();
        image = ClusterImage.EMPTY.apply(new Command.AddNode(
                new NodeImage(FOLLOWER, NODE_EPOCH + 1, Uuid.randomUuid(), List.of(), null, false)));

        // When
        Asked asked = fetch(at(0, 1));

        // Then
        assertThat(asked.error()).isEqualTo(Errors.STALE_BROKER_EPOCH);
        assertThat(partition.view().highWatermark()).isZero();
    }

    @Test
    void anOldSessionOfAReplacedProcessIsNotTakenForTheNewOne() {
        // Given
        node.leader(0, 1);
        openSession(at(0, 0));

        // When
        Asked asked = send(NODE_EPOCH + 1, 4 << 20, at(0, 0));

        // Then
        assertThat(asked.error()).isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND);
    }

    @Test
    void aRequestOutOfOrderIsRejected() {
        // Given
        node.leader(0, 1);
        openSession(at(0, 0));
        sessionEpoch++;

        // When
        Asked asked = fetch(at(0, 0));

        // Then
        assertThat(asked.error()).isEqualTo(Errors.INVALID_FETCH_SESSION_EPOCH);
    }

    @Test
    void newsOfTheHighWatermarkComesSoonAndAlone() {
        // Given
        Partition partition = node.leader(0, 1);
        openSession(at(0, 0));
        fetch();
        node.append(partition, "a");
        node.syncer.runRound();
        Asked acknowledging = fetch(at(0, 1, 1, 1, 0));
        assertThat(acknowledging.waits()).isTrue();

        // When
        node.time.advance(25);

        // Then
        assertThat(acknowledging.only().highWatermark()).isEqualTo(1);
        assertThat(acknowledging.only().records().sizeInBytes()).isZero();
    }

    @Test
    void thePartitionsOfOneBatchOfAppendsShareAResponse() {
        // Given
        List<Partition> partitions = List.of(node.leader(0, 1), node.leader(1, 1), node.leader(2, 1));
        openSession(at(0, 0), at(1, 0), at(2, 0));
        Asked asked = fetch();

        // When
        Wakeups.batch(() -> partitions.forEach(partition -> node.append(partition, "a")));

        // Then
        assertThat(asked.partitions()).extracting(PartitionData::partitionIndex).containsExactly(0, 1, 2);
    }

    /// Commits a record of partition 0, and returns the waiting request of a follower that does not know that yet.
    private Asked committedWithoutTelling(Partition partition) {
        openSession(at(0, 0), at(1, 0));
        fetch();
        node.append(partition, "a");
        node.syncer.runRound();
        return fetch(at(0, 1, 1, 1, 0));
    }

    @Test
    void aFreshHighWatermarkWaitsForTheNextRecordsOfItsPartition() {
        // Given
        Partition partition = node.leader(0, 1);
        Partition other = node.leader(1, 1);
        Asked first = committedWithoutTelling(partition);

        // When
        node.append(other, "b");
        Asked second = fetch();
        node.append(partition, "c");

        // Then
        assertThat(first.only().partitionIndex()).isEqualTo(1);
        assertThat(second.only().highWatermark()).isEqualTo(1);
        assertThat(second.only().records().sizeInBytes()).isPositive();
        Asked third = fetch();
        node.time.advance(100);
        assertThat(third.waits()).isTrue();
    }

    @Test
    void anOlderHighWatermarkJoinsAnyResponse() {
        // Given
        Partition other = node.leader(1, 1);
        Asked asked = committedWithoutTelling(node.leader(0, 1));

        // When
        node.time.advance(5);
        node.append(other, "b");

        // Then
        assertThat(asked.partitions()).extracting(PartitionData::partitionIndex).containsExactly(1, 0);
        assertThat(asked.partitions().getLast().highWatermark()).isEqualTo(1);
    }

    @Test
    void aReplicaThatWasReopenedIsServedInTheSameSession() {
        // Given
        Partition closed = node.leader(0, 1);
        openSession(at(0, 0));
        closed.lane().execute(closed::delete);
        node.append(node.leader(0, 1), "a");

        // When
        Asked asked = fetch(at(0, 0));

        // Then
        assertThat(asked.only().records().sizeInBytes()).isPositive();
    }

    @Test
    void whatWasFoundForAnEarlierFetchIsNoResponseToTheNext() {
        // Given
        Partition partition = node.leader(0, 2);
        node.laneOf(0).hold();
        openSession(at(0, 1, 0, -1, 0)); // Of an old leader epoch; found only after the response has left.
        node.laneOf(0).goOn();

        // When
        Asked asked = fetch(at(0, 2, 0, -1, 0));
        node.append(partition, "a");

        // Then
        assertThat(Errors.forCode(asked.only().errorCode())).isEqualTo(Errors.NONE);
        assertThat(asked.only().records().sizeInBytes()).isPositive();
    }

    @Test
    void aFollowerIsToldThatAnotherLeads() {
        // Given
        Partition partition = node.leader(0, 1);
        openSession(at(0, 0));
        Asked asked = fetch();

        // When
        OneNode.assign(partition, FOLLOWER, 2, List.of(OneNode.SELF, FOLLOWER));

        // Then
        assertThat(Errors.forCode(asked.only().errorCode())).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void aDivergedFollowerIsToldWhereItsEpochEnds() {
        // Given
        Partition partition = node.leader(0, 1);
        node.append(partition, "a");
        OneNode.assign(partition, OneNode.SELF, 3, List.of(OneNode.SELF, FOLLOWER));
        node.append(partition, "b");

        // When
        openSession();
        Asked asked = fetch(at(0, 3, 5, 2, 0));

        // Then
        assertThat(asked.only().divergingEpoch().epoch()).isEqualTo(1);
        assertThat(asked.only().divergingEpoch().endOffset()).isEqualTo(1);
    }

    @Test
    void whoCatchesUpComesLastAndIsNotStarved() {
        // Given
        String large = "x".repeat(100_000);
        Partition far = node.leader(0, 1);
        Partition live = node.leader(1, 1);
        for (int i = 0; i < 10; i++) {
            node.append(far, large);
            node.append(live, large);
        }
        OneNode.assign(far, OneNode.SELF, 2, List.of(OneNode.SELF));

        // When
        openSession();
        Asked asked = send(NODE_EPOCH, 400_000, at(0, 2, 0, -1, Long.MAX_VALUE), at(1, 0));

        // Then
        assertThat(asked.partitions()).extracting(PartitionData::partitionIndex).containsExactly(1, 0);
        assertThat(asked.partitions().getFirst().records().sizeInBytes()).isBetween(200_000, 300_000);
        assertThat(asked.partitions().getLast().records().sizeInBytes()).isBetween(100_000, 200_000);
    }

    /// A leader whose first record of 100 kB is in a segment that has been rolled.
    private Partition leaderWithColdRecord(int index) {
        Partition partition = node.leader(index, 1);
        partition.lane().execute(() -> partition.configure(LogSettings.keepingAll(150_000), 1));
        node.append(partition, "x".repeat(100_000));
        node.append(partition, "y".repeat(100_000));
        return partition;
    }

    @Test
    void aReadFromTheDiskDoesNotDelayPartitionsAtTheTail() {
        // Given
        leaderWithColdRecord(0);
        node.append(node.leader(1, 1), "a");
        openSession();
        diskReader.hold();

        // When
        Asked first = fetch(at(0, 0), at(1, 0));
        Asked second = fetch();
        boolean waited = second.waits();
        diskReader.goOn();

        // Then
        assertThat(first.only().partitionIndex()).isEqualTo(1);
        assertThat(waited).isTrue();
        assertThat(second.only().records().sizeInBytes()).isGreaterThan(100_000);
    }

    @Test
    void theDiskIsReadAtMostOneResponseAhead() {
        // Given
        for (int index = 0; index < 5; index++) leaderWithColdRecord(index);
        openSession();

        // When
        Asked first = send(NODE_EPOCH, 50_000, at(0, 0), at(1, 0), at(2, 0), at(3, 0), at(4, 0));

        // Then
        assertThat(first.only().partitionIndex()).isZero();
        assertThat(diskReader.executed()).isEqualTo(2);
        for (int index = 1; index < 5; index++) {
            assertThat(send(NODE_EPOCH, 50_000).only().partitionIndex()).isEqualTo(index);
        }
    }

    @Test
    void aPartitionInTheIsrIsReadFromTheDiskBeforeThoseThatCatchUp() {
        // Given
        for (int index = 0; index < 4; index++) leaderWithColdRecord(index);
        node.partitions.forEach((index, partition) -> {
            if (index < 3) OneNode.assign(partition, OneNode.SELF, 2, List.of(OneNode.SELF));
        });
        openSession();

        // When
        Asked first = send(NODE_EPOCH, 50_000, at(0, 2, 0, -1, 0), at(1, 2, 0, -1, 0), at(2, 2, 0, -1, 0), at(3, 0));
        Asked second = send(NODE_EPOCH, 50_000);

        // Then
        assertThat(first.only().partitionIndex()).isEqualTo(3);
        assertThat(second.only().partitionIndex()).isZero();
    }

    @Test
    void aPartitionInTheIsrDoesNotWaitForAPacedRead() {
        // Given
        leaderWithColdRecord(1);
        OneNode.assign(leaderWithColdRecord(0), OneNode.SELF, 2, List.of(OneNode.SELF));
        openSession();
        pacedReader.hold();
        assertThat(fetch(at(0, 2, 0, -1, 0)).waits()).isTrue();

        // When
        Asked inSync = fetch(at(1, 0));

        // Then
        assertThat(inSync.only().partitionIndex()).isEqualTo(1);
    }

    @Test
    void aDeposedLeaderSendsNoHighWatermark() {
        // Given
        Partition partition = node.leader(0, 1);
        node.leader(1, 1);
        Asked first = committedWithoutTelling(partition);

        // When
        Wakeups.batch(() -> {
            OneNode.assign(partition, FOLLOWER, 2, List.of(OneNode.SELF, FOLLOWER));
            node.time.advance(25); // The session's timer overtakes its inbox.
        });

        // Then
        assertThat(first.partitions()).isEmpty();
        assertThat(Errors.forCode(fetch().only().errorCode())).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    private void throttle(long bytesPerSecond) {
        throttle.list(Map.of(node.topicId, new ReplicationThrottle.Partitions(true, Set.of())));
        throttle.limit(bytesPerSecond);
    }

    @Test
    void overTheThrottleNothingIsSentToWhoCatchesUpAndAllToWhoIsInSync() {
        // Given
        String large = "x".repeat(100_000);
        Partition far = node.leader(0, 1);
        Partition live = node.leader(1, 1);
        node.append(far, large);
        OneNode.assign(far, OneNode.SELF, 2, List.of(OneNode.SELF));
        throttle(50_000);
        openSession();
        Asked first = fetch(at(0, 2, 0, -1, Long.MAX_VALUE), at(1, 0));
        assertThat(first.only().partitionIndex()).isEqualTo(0);
        node.append(far, large);

        // When
        Asked second = fetch(at(0, 2, 1, 1, Long.MAX_VALUE));
        node.time.advance(400);
        assertThat(second.waits()).isTrue();
        node.append(live, large);

        // Then
        assertThat(second.only().partitionIndex()).isEqualTo(1);
        Asked third = fetch(at(1, 1));
        node.time.advance(400);
        assertThat(third.waits()).isTrue();
        Asked fourth = fetch();
        node.time.advance(300);
        assertThat(third.partitions()).isEmpty();
        assertThat(fourth.only().partitionIndex()).isEqualTo(0);
    }

    @Test
    void oneResponseTakesNoMoreThanOnePartitionBeyondTheThrottle() {
        // Given
        String large = "x".repeat(100_000);
        for (int i = 0; i < 3; i++) {
            Partition far = node.leader(i, 1);
            node.append(far, large);
            OneNode.assign(far, OneNode.SELF, 2, List.of(OneNode.SELF));
        }
        throttle(150_000);
        openSession();

        // When
        Asked asked = fetch(
                at(0, 2, 0, -1, Long.MAX_VALUE), at(1, 2, 0, -1, Long.MAX_VALUE), at(2, 2, 0, -1, Long.MAX_VALUE));

        // Then
        assertThat(asked.partitions()).extracting(PartitionData::partitionIndex).containsExactly(0, 1);
        Asked next = fetch();
        assertThat(next.waits()).isTrue();
        node.time.advance(400);
        assertThat(next.only().partitionIndex()).isEqualTo(2);
    }

    @Test
    void whoHasComeIntoSyncIsNotHeldForLong() {
        // Given
        Partition partition = node.leader(0, 1);
        OneNode.assign(partition, OneNode.SELF, 2, List.of(OneNode.SELF));
        throttle(0);
        openSession(at(0, 2, 0, -1, Long.MAX_VALUE));
        Asked asked = fetch();
        node.append(partition, "a");
        assertThat(asked.waits()).isTrue();

        // When
        partition
                .lane()
                .execute(() -> partition.assign(new Assignment(
                        List.of(OneNode.SELF, FOLLOWER), List.of(OneNode.SELF, FOLLOWER), OneNode.SELF, 2, 3, -1)));
        node.time.advance(200);

        // Then
        assertThat(asked.only().records().sizeInBytes()).isPositive();
    }

    @Test
    void whatFindsNoRoomComesFirstNextTime() {
        // Given
        String large = "x".repeat(100_000);
        for (int i = 0; i < 3; i++) node.append(node.leader(i, 1), large);

        // When
        openSession();
        Asked first = send(NODE_EPOCH, 150_000, at(0, 0), at(1, 0), at(2, 0));
        Asked second = send(NODE_EPOCH, 150_000);
        Asked third = send(NODE_EPOCH, 150_000);

        // Then
        assertThat(first.only().partitionIndex()).isEqualTo(0);
        assertThat(second.only().partitionIndex()).isEqualTo(1);
        assertThat(third.only().partitionIndex()).isEqualTo(2);
    }

    /// A session whose fetches have been idle for longer than a follower may lag.
    private List<Partition> idleSession(AtomicInteger changes) {
        List<Partition> partitions =
                IntStream.range(0, 100).mapToObj(index -> node.leader(index, 1)).toList();
        partitions.forEach(partition -> partition.onChange(changes::incrementAndGet));
        openSession(IntStream.range(0, 100).mapToObj(index -> at(index, 0)).toArray(FetchPartition[]::new));
        keepFetching(3 * OneNode.MAX_LAG_MS);
        changes.set(0);
        return partitions;
    }

    private void keepFetching(long timeMs) {
        for (long ms = 0; ms < timeMs; ms += maxWaitMs) {
            node.time.advance(maxWaitMs);
            fetch();
        }
    }

    private static void checkIsrs(List<Partition> partitions) {
        partitions.forEach(partition -> partition.lane().execute(partition::checkIsr));
    }

    @Test
    void idlePartitionsKeepTheirFollowerAndAskForNoFurtherCheck() {
        AtomicInteger changes = new AtomicInteger();
        checkIsrs(idleSession(changes));

        assertThat(node.proposals).isEmpty();
        assertThat(changes).hasValue(0);
    }

    @Test
    void anIdleFollowerLagsFromTheFirstRecordThatItMisses() {
        List<Partition> partitions = idleSession(new AtomicInteger());

        node.append(partitions.get(7), "a");
        keepFetching(OneNode.MAX_LAG_MS - maxWaitMs);
        checkIsrs(partitions);
        assertThat(node.proposals).isEmpty();

        keepFetching(2L * maxWaitMs);
        checkIsrs(partitions);
        assertThat(node.proposals).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anIdleFollowerLagsFromItsLastRequest(boolean disconnects) {
        AtomicInteger changes = new AtomicInteger();
        List<Partition> partitions = idleSession(changes);

        if (disconnects) connection.close();
        node.time.advance(OneNode.MAX_LAG_MS);
        assertThat(changes).hasValue(100);
        checkIsrs(partitions);
        assertThat(node.proposals).isEmpty();

        node.time.advance(1);
        checkIsrs(partitions);
        assertThat(node.proposals).hasSize(100);
    }

    @Test
    void aFollowerThatReturnsFromSilenceGoesIdleAgain() {
        AtomicInteger changes = new AtomicInteger();
        List<Partition> partitions = idleSession(changes);

        node.time.advance(OneNode.MAX_LAG_MS * 3 / 4);
        keepFetching(2 * OneNode.MAX_LAG_MS);
        changes.set(0);
        checkIsrs(partitions);

        assertThat(node.proposals).isEmpty();
        assertThat(changes).hasValue(0);
    }

    /// Ten batches of 1 MB in the active segment, for a follower outside the ISR.
    private Partition leaderWithBacklog() {
        Partition partition = node.leader(0, 1);
        for (int i = 0; i < 10; i++) node.append(partition, "x".repeat(1_000_000));
        OneNode.assign(partition, OneNode.SELF, 2, List.of(OneNode.SELF));
        openSession();
        return partition;
    }

    private void damageSecondBatch() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            Path segment = files.filter(file -> file.toString().endsWith(".log"))
                    .findFirst()
                    .orElseThrow();
            try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                file.write(ByteBuffer.allocate(1), 1_500_000);
            }
        }
    }

    @Test
    void oldBatchesOfTheActiveSegmentAreLeftToADiskReader() {
        leaderWithBacklog();
        pacedReader.hold();
        assertThat(fetch(at(0, 2, 0, -1, 0)).waits()).isTrue();
    }

    @Test
    void theNextRecordsAreVerifiedBeforeTheFollowerAsks() throws IOException {
        // Given
        Partition partition = leaderWithBacklog();
        damageSecondBatch();

        // When
        assertThat(fetch(at(0, 2, 0, -1, 0)).only().records().sizeInBytes()).isPositive();

        // Then
        assertThat(partition.view().log().damagedFromOffset()).isEqualTo(1);
        assertThat(fetch(at(0, 2, 1, 1, 0)).only().errorCode()).isEqualTo(Errors.CORRUPT_MESSAGE.code());
    }

    @Test
    void recordsThatWereReadAheadAreVerifiedAgainForALateFetch() throws IOException {
        // Given
        leaderWithBacklog();
        assertThat(fetch(at(0, 2, 0, -1, 0)).only().records().sizeInBytes()).isPositive();

        // When
        damageSecondBatch();
        node.time.advance(101);

        // Then
        assertThat(fetch(at(0, 2, 1, 1, 0)).only().errorCode()).isEqualTo(Errors.CORRUPT_MESSAGE.code());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLowThrottleKeepsResponsesSmall(boolean isThrottled) {
        leaderWithBacklog();
        if (isThrottled) throttle(50_000);
        Asked large = fetch(at(0, 2, 0, -1, 0).setPartitionMaxBytes(4 << 20));
        assertThat(large.only().records().sizeInBytes() / 1_000_000).isEqualTo(isThrottled ? 1 : 4);
    }

    @Test
    void aReplicaThatIsJoiningTheIsrOvertakesABacklogWhichComesInParts() {
        // Given
        List<Partition> partitions =
                IntStream.range(0, 150).mapToObj(index -> node.leader(index, 1)).toList();
        for (Partition partition : partitions) {
            OneNode.assign(partition, OneNode.SELF, 2, List.of(OneNode.SELF));
            node.append(partition, "committed");
        }
        node.syncer.runRound();
        node.append(partitions.getLast(), "waits for the follower");
        openSession();

        // When
        Asked first = fetch(IntStream.range(0, 150)
                .mapToObj(index -> index < 149 ? at(index, 2, 0, -1, 0) : at(index, 2, 1, 2, 1))
                .toArray(FetchPartition[]::new));

        // Then
        assertThat(first.partitions())
                .extracting(PartitionData::partitionIndex)
                .hasSize(101)
                .startsWith(149);
        assertThat(fetch().partitions()).hasSize(49);
    }
}
