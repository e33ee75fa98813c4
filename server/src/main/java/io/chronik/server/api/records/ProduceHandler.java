package io.chronik.server.api.records;

import io.chronik.replication.Acks;
import io.chronik.replication.AppendOutcome;
import io.chronik.replication.Partition;
import io.chronik.server.api.ApiHandler;
import io.chronik.server.api.ErrorMapping;
import io.chronik.server.net.ClientRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.ProduceResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ProduceResponseData.NodeEndpointCollection;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Produce: hands each batch to its partition and answers when the last of them is as durable as asked.
public final class ProduceHandler implements ApiHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ProduceHandler.class);
    private static final short FIRST_VERSION_WITH_HINTS = 10;
    private static final short FIRST_VERSION_BY_ID = 13;

    /// Whoever speaks an older one can't read it either (KIP-110).
    private static final short FIRST_VERSION_WITH_ZSTD = 7;

    /// Kafka reports the log start offset with every other rejected batch.
    private static final Set<Errors> WITHOUT_LOG_START =
            Set.of(Errors.MESSAGE_TOO_LARGE, Errors.RECORD_LIST_TOO_LARGE, Errors.CORRUPT_MESSAGE);

    private static final String ADMIN_CLIENT_ID = "__admin_client";

    private final PartitionLookup lookup;
    private final LeaderHints leaders;
    private final TransactionVerifier gate;
    private final ProduceMeter meter;

    public ProduceHandler(PartitionLookup lookup, LeaderHints leaders, TransactionVerifier gate, ProduceMeter meter) {
        this.lookup = lookup;
        this.leaders = leaders;
        this.gate = gate;
        this.meter = meter;
    }

    @Override
    public void handle(ClientRequest request) {
        ProduceRequestData data = ((ProduceRequest) request.body()).data();
        Optional<Acks> acks = Acks.of(data.acks());
        PendingProduce gathering = new PendingProduce(request, data, acks.orElse(Acks.LEADER));
        Set<TransactionVerifier.Writer> writers = writers(data);
        if (acks.isEmpty()) gathering.refuseAll(Errors.INVALID_REQUIRED_ACKS);
        else if (!writers.isEmpty() && data.transactionalId() == null) {
            gathering.refuseAll(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        } else if (writers.size() > 1) gathering.refuseAll(Errors.INVALID_PRODUCER_ID_MAPPING);
        else gathering.appendAll(writers);
    }

    /// Those who write in a transaction: one, when all is in order.
    private static Set<TransactionVerifier.Writer> writers(ProduceRequestData data) {
        Set<TransactionVerifier.Writer> writers = new HashSet<>(0);
        for (TopicProduceData topic : data.topicData()) {
            for (PartitionProduceData partition : topic.partitionData()) {
                if (!(partition.records() instanceof MemoryRecords records)) continue;
                ProducedBatchHeader batch = new ProducedBatchHeader(records.buffer());
                if (!batch.isTransactional()) continue;
                writers.add(new TransactionVerifier.Writer(
                        Objects.requireNonNullElse(data.transactionalId(), ""),
                        batch.producerId(),
                        batch.producerEpoch()));
            }
        }
        return writers;
    }

    /// One request on its way: a slot per partition, answered when all are filled. Slots are filled from the
    /// partitions' lanes, each exactly once; the counter publishes them to whoever fills the last.
    private final class PendingProduce {
        private final ClientRequest request;
        private final ProduceRequestData data;
        private final Acks acks;
        private final List<TopicProduceResponse> topics = new ArrayList<>();
        private final AtomicInteger missing = new AtomicInteger();

        /// Appends that the coordinator of their transaction has to know of.
        private final Map<Partition, Consumer<Errors>> gated = new LinkedHashMap<>(0);

        private volatile @Nullable RuntimeException failure;
        private ProduceResponse response = new ProduceResponse(new ProduceResponseData());

        PendingProduce(ClientRequest request, ProduceRequestData data, Acks acks) {
            this.request = request;
            this.data = data;
            this.acks = acks;
            int partitions = 0;
            for (TopicProduceData topic : data.topicData()) {
                List<PartitionProduceResponse> slots =
                        new ArrayList<>(topic.partitionData().size());
                for (PartitionProduceData partition : topic.partitionData()) {
                    slots.add(new PartitionProduceResponse().setIndex(partition.index()));
                }
                partitions += slots.size();
                topics.add(new TopicProduceResponse()
                        .setName(topic.name())
                        .setTopicId(topic.topicId())
                        .setPartitionResponses(slots));
            }
            missing.set(partitions);
        }

        /// All partitions that are here; what is wrong with the others comes first.
        void refuseAll(Errors error) {
            int topicIndex = 0;
            for (TopicProduceData topic : data.topicData()) {
                for (PartitionProduceResponse slot : topics.get(topicIndex++).partitionResponses()) {
                    fail(
                            slot,
                            find(topic, slot.index()) instanceof PartitionLookup.Found.Missing(Errors other)
                                    ? other
                                    : error,
                            null);
                }
            }
            missing.set(0);
            answer();
        }

        /// `writers` is empty when nothing is written in a transaction.
        void appendAll(Set<TransactionVerifier.Writer> writers) {
            if (missing.get() == 0) {
                answer();
                return;
            }
            int topicIndex = 0;
            for (TopicProduceData topic : data.topicData()) {
                List<PartitionProduceResponse> slots = topics.get(topicIndex++).partitionResponses();
                for (int i = 0; i < slots.size(); i++) {
                    append(topic, topic.partitionData().get(i), slots.get(i));
                }
            }
            for (TransactionVerifier.Writer writer : writers) gate.pass(writer, addsPartitions(), gated);
        }

        /// Older producers have said before to which partitions they write.
        private boolean addsPartitions() {
            return request.header().apiVersion() > ProduceRequest.LAST_STABLE_VERSION_BEFORE_TRANSACTION_V2;
        }

        private void append(TopicProduceData topic, PartitionProduceData partitionData, PartitionProduceResponse slot) {
            switch (find(topic, partitionData.index())) {
                case PartitionLookup.Found.Missing(Errors error) -> {
                    fail(slot, error, null);
                    onFilled();
                }
                case PartitionLookup.Found.Local(Partition partition) -> {
                    if (!(partitionData.records() instanceof MemoryRecords records)) {
                        fail(slot, Errors.INVALID_RECORD, "The request has no records for this partition.");
                        onFilled();
                        return;
                    }
                    ProducedBatchHeader batch = new ProducedBatchHeader(records.buffer());
                    if (request.header().apiVersion() < FIRST_VERSION_WITH_ZSTD && batch.isZstd()) {
                        fail(slot, Errors.UNSUPPORTED_COMPRESSION_TYPE, "zstd needs version 7 of Produce.");
                        onFilled();
                        return;
                    }
                    if (!batch.isTransactional()) {
                        partition.lane().execute(() -> append(partition, records, slot));
                    } else if (gated.put(partition, error -> appendUnless(error, partition, records, slot)) != null) {
                        throw new InvalidRequestException("The request contains the same partition twice.");
                    }
                }
            }
        }

        private void append(Partition partition, MemoryRecords records, PartitionProduceResponse slot) {
            int sizeBytes = records.sizeInBytes();
            partition.append(records, acks, data.timeoutMs(), outcome -> {
                guarded(() -> fill(slot, partition, outcome, sizeBytes));
                onFilled();
            });
        }

        /// `error` is what the coordinator of the transaction has said.
        private void appendUnless(
                Errors error, Partition partition, MemoryRecords records, PartitionProduceResponse slot) {
            if (error == Errors.NONE) {
                append(partition, records, slot);
                return;
            }
            partition.onRetriableRejection(records);
            fail(
                    slot,
                    ErrorMapping.ofCoordinator(error, request.header().apiVersion()),
                    "The transaction coordinator did not confirm that this partition is part of the transaction: " + error);
            onFilled();
        }

        private PartitionLookup.Found find(TopicProduceData topic, int index) {
            boolean internal = topic.topicId().equals(Uuid.ZERO_UUID)
                    ? Topic.isInternal(topic.name())
                    : lookup.image()
                            .topic(topic.topicId())
                            .filter(image -> Topic.isInternal(image.name()))
                            .isPresent();
            if (internal && !ADMIN_CLIENT_ID.equals(request.header().clientId())) {
                return new PartitionLookup.Found.Missing(Errors.INVALID_TOPIC_EXCEPTION);
            }
            return request.header().apiVersion() >= FIRST_VERSION_BY_ID
                    ? lookup.find(topic.topicId(), index)
                    : lookup.find(topic.name(), topic.topicId(), index);
        }

        private void fill(PartitionProduceResponse slot, Partition partition, AppendOutcome outcome, int sizeBytes) {
            String topic = partition.id().topic();
            if (outcome instanceof AppendOutcome.Committed committed) {
                slot.setBaseOffset(committed.baseOffset())
                        .setLogAppendTimeMs(committed.logAppendTimeMs())
                        .setLogStartOffset(committed.logStartOffset());
                meter.onProduced(topic, sizeBytes);
                return;
            }
            fail(slot, ErrorMapping.of(outcome), ErrorMapping.message(outcome).orElse(null));
            meter.onProduceFailed(topic);
            if (outcome instanceof AppendOutcome.Rejected rejected) {
                if (!WITHOUT_LOG_START.contains(rejected.error())) slot.setLogStartOffset(rejected.logStartOffset());
                slot.setRecordErrors(rejected.recordErrors().stream()
                        .map(each -> new BatchIndexAndErrorMessage()
                                .setBatchIndex(each.batchIndex())
                                .setBatchIndexErrorMessage(each.message()))
                        .toList());
            }
        }

        private static void fail(PartitionProduceResponse slot, Errors error, @Nullable String message) {
            slot.setErrorCode(error.code())
                    .setBaseOffset(ProduceResponse.INVALID_OFFSET)
                    .setErrorMessage(message);
        }

        /// Names the leaders of what failed here, and says where they are.
        private NodeEndpointCollection hints() {
            NodeEndpointCollection endpoints = new NodeEndpointCollection();
            if (request.header().apiVersion() < FIRST_VERSION_WITH_HINTS) return endpoints;
            for (TopicProduceResponse topic : topics) {
                for (PartitionProduceResponse slot : topic.partitionResponses()) {
                    if (LeaderHints.fit(Errors.forCode(slot.errorCode()))) hint(topic, slot, endpoints);
                }
            }
            return endpoints;
        }

        private void hint(TopicProduceResponse topic, PartitionProduceResponse slot, NodeEndpointCollection endpoints) {
            leaders.leader(topic.name(), topic.topicId(), slot.index()).ifPresent(leader -> {
                slot.setCurrentLeader(
                        new LeaderIdAndEpoch().setLeaderId(leader.nodeId()).setLeaderEpoch(leader.epoch()));
                if (endpoints.find(leader.nodeId()) != null) return;
                leaders.node(leader.nodeId(), request.connection())
                        .ifPresent(node -> endpoints.add(new NodeEndpoint()
                                .setNodeId(node.id())
                                .setHost(node.host())
                                .setPort(node.port())
                                .setRack(node.rack())));
            });
        }

        /// What is told about an append runs on the partition's lane, which it must not end: its log has changed, and
        /// is as it should be.
        private void guarded(Runnable telling) {
            try {
                telling.run();
            } catch (RuntimeException unforeseen) {
                LOG.atError().setCause(unforeseen).log("failed to build a Produce response");
                failure = unforeseen;
            }
        }

        private void onFilled() {
            if (missing.decrementAndGet() == 0) answer();
        }

        private void answer() {
            if (acks != Acks.NONE) {
                guarded(() -> response = response());
                RuntimeException why = failure;
                if (why == null) request.reply(response);
                else request.fail(why);
                return;
            }
            // Without a reply the only way to tell the client is to hang up; it then refreshes its metadata.
            Optional<PartitionProduceResponse> failed = topics.stream()
                    .flatMap(topic -> topic.partitionResponses().stream())
                    .filter(slot -> slot.errorCode() != Errors.NONE.code())
                    .findFirst();
            if (failed.isEmpty()) request.replyNothing();
            else
                request.close("produce with acks=0 failed: "
                        + Errors.forCode(failed.get().errorCode()));
        }

        private ProduceResponse response() {
            ProduceResponseData.TopicProduceResponseCollection responses =
                    new ProduceResponseData.TopicProduceResponseCollection();
            topics.forEach(responses::mustAdd);
            return new ProduceResponse(
                    new ProduceResponseData().setResponses(responses).setNodeEndpoints(hints()));
        }
    }
}
