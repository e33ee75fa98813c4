package io.chronik.bench.scale;

import io.chronik.bench.broker.BrokerProcess;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchResponse;

/// The only member of a classic group, with one partition. Like a default Java consumer it has two connections, sends
/// a heartbeat every 3 s, commits every 5 s, and always has a fetch waiting. After it has joined, any error fails it.
final class RawMember {
    private final BrokerProcess node;
    private final String group;
    private final TopicPartition partition;
    private final LongAdder requests;
    private volatile long position;
    private volatile long committedOffset = -1;

    RawMember(BrokerProcess node, String group, TopicPartition partition, LongAdder requests) {
        this.node = node;
        this.group = group;
        this.partition = partition;
        this.requests = requests;
    }

    String group() {
        return group;
    }

    /// -1 until it has joined.
    long committedOffset() {
        return committedOffset;
    }

    /// Runs until it is interrupted.
    void coordinate() {
        try (RawConnection connection = new RawConnection(node)) {
            JoinGroupResponseData joined = join(connection);
            sync(connection, joined);
            commit(connection, joined);
            var heartbeat = new HeartbeatRequestData()
                    .setGroupId(group)
                    .setMemberId(joined.memberId())
                    .setGenerationId(joined.generationId());
            long beginNs = System.nanoTime() - ThreadLocalRandom.current().nextLong(15_000_000_000L);
            for (int second = (int) Testbed.secondsSince(beginNs) + 1; ; second++) {
                if (second % 3 != 0 && second % 5 != 0) continue;
                Testbed.sleep(second - Testbed.secondsSince(beginNs));
                if (second % 3 == 0)
                    onResponse(connection
                            .call(heartbeat, new HeartbeatResponseData())
                            .errorCode());
                if (second % 5 == 0) commit(connection, joined);
            }
        }
    }

    private JoinGroupResponseData join(RawConnection connection) {
        var find = new FindCoordinatorRequestData().setKey(group);
        while (!RawConnection.succeeded(
                connection.call(find, new FindCoordinatorResponseData()).errorCode())) Testbed.sleep(0.5);
        var request = new JoinGroupRequestData()
                .setGroupId(group)
                .setProtocolType("consumer")
                .setSessionTimeoutMs(45_000)
                .setRebalanceTimeoutMs(300_000);
        ByteBuffer subscription = ConsumerProtocol.serializeSubscription(new Subscription(List.of(partition.topic())));
        request.protocols().add(new JoinGroupRequestProtocol().setName("range").setMetadata(bytes(subscription)));
        while (true) {
            var response = connection.call(request, new JoinGroupResponseData());
            if (response.errorCode() == Errors.MEMBER_ID_REQUIRED.code()) request.setMemberId(response.memberId());
            else if (RawConnection.succeeded(response.errorCode())) return response;
            else Testbed.sleep(0.5);
        }
    }

    private void sync(RawConnection connection, JoinGroupResponseData joined) {
        var assignment = new SyncGroupRequestAssignment()
                .setMemberId(joined.memberId())
                .setAssignment(bytes(ConsumerProtocol.serializeAssignment(new Assignment(List.of(partition)))));
        var request = new SyncGroupRequestData()
                .setGroupId(group)
                .setMemberId(joined.memberId())
                .setGenerationId(joined.generationId())
                .setAssignments(List.of(assignment));
        onResponse(connection.call(request, new SyncGroupResponseData()).errorCode());
    }

    private void commit(RawConnection connection, JoinGroupResponseData joined) {
        var offset = new OffsetCommitRequestPartition()
                .setPartitionIndex(partition.partition())
                .setCommittedOffset(position);
        var request = new OffsetCommitRequestData()
                .setGroupId(group)
                .setMemberId(joined.memberId())
                .setGenerationIdOrMemberEpoch(joined.generationId());
        request.topics()
                .add(new OffsetCommitRequestTopic().setName(partition.topic()).setPartitions(List.of(offset)));
        var response = connection.call(request, new OffsetCommitResponseData());
        onResponse(response.topics().getFirst().partitions().getFirst().errorCode());
        committedOffset = offset.committedOffset();
    }

    /// Runs until it is interrupted. It asks for a fetch session for as long as it has none (KIP-227).
    void fetch() {
        try (RawConnection connection = new RawConnection(node)) {
            int session = 0;
            int epoch = 0;
            long sentPosition = -1;
            while (true) {
                var request = PartitionReader.request().setSessionId(session).setSessionEpoch(epoch);
                if (session == 0 || position != sentPosition) PartitionReader.add(request, partition, position);
                sentPosition = position;
                var response = connection.call(request, new FetchResponseData());
                requests.increment();
                session = RawConnection.succeeded(response.errorCode()) ? response.sessionId() : 0;
                epoch = session == 0 ? 0 : epoch + 1;
                for (var topic : response.responses()) topic.partitions().forEach(this::onFetched);
            }
        }
    }

    private void onFetched(FetchResponseData.PartitionData fetched) {
        Errors.forCode(fetched.errorCode()).maybeThrow();
        for (RecordBatch batch : FetchResponse.recordsOrFail(fetched).batches()) {
            PartitionReader.requireAt(partition, position, batch);
            position = batch.nextOffset();
        }
    }

    private void onResponse(short errorCode) {
        Errors.forCode(errorCode).maybeThrow();
        requests.increment();
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }
}
