package io.chronik.server.api.records;

import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.metadata.InternalTopics;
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
import org.apache.kafka.common.errors.RetriableException;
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

/// Produce: passes each batch to its partition, and responds when all of them are as durable as `acks` requires.
public final class ProduceHandler implements ApiHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ProduceHandler.class);
    private static final short FIRST_VERSION_WITH_HINTS = 10;
    private static final short FIRST_VERSION_BY_ID = 13;

    /// Clients that use an older version cannot read zstd either (KIP-110).
    private static final short FIRST_VERSION_WITH_ZSTD = 7;

    /// Kafka reports the log start offset with every other rejected batch.
    private static final Set<Errors> WITHOUT_LOG_START =
            Set.of(Errors.MESSAGE_TOO_LARGE, Errors.RECORD_LIST_TOO_LARGE, Errors.CORRUPT_MESSAGE);

    private static final String ADMIN_CLIENT_ID = "__admin_client";

    private final PartitionLookup lookup;
    private final LeaderHints leaders;
    private final TransactionVerifier verifier;
    private final CheckedBatches checks;
    private final ProduceMeter meter;

    public ProduceHandler(
            PartitionLookup lookup,
            LeaderHints leaders,
            TransactionVerifier verifier,
            BatchCheck.Source checks,
            ProduceMeter meter) {
        this.lookup = lookup;
        this.leaders = leaders;
        this.verifier = verifier;
        this.checks = new CheckedBatches(checks, lookup);
        this.meter = meter;
    }

    @Override
    public void handle(ClientRequest request) {
        ProduceRequestData data = ((ProduceRequest) request.body()).data();
        Optional<Acks> acks = Acks.of(data.acks());
        PendingProduce pending = new PendingProduce(request, data, acks.orElse(Acks.LEADER));
        Set<TransactionVerifier.Writer> writers = writers(data);
        if (acks.isEmpty()) pending.rejectAll(Errors.INVALID_REQUIRED_ACKS);
        else if (!writers.isEmpty() && data.transactionalId() == null) {
            pending.rejectAll(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        } else if (writers.size() > 1) pending.rejectAll(Errors.INVALID_PRODUCER_ID_MAPPING);
        else pending.appendAll(writers);
    }

    /// The transactional producers of the request's batches. A valid request has at most one.
    private static Set<TransactionVerifier.Writer> writers(ProduceRequestData data) {
        Set<TransactionVerifier.Writer> writers = new HashSet<>(0);
        for (TopicProduceData topic : data.topicData()) {
            for (PartitionProduceData partition : topic.partitionData()) {
                if (!(partition.records() instanceof MemoryRecords records)) continue;
                ProducedBatchHeader batch = new ProducedBatchHeader(records.buffer());
                if (!batch.isTransactional()) continue;
                writers.add(writer(data, batch));
            }
        }
        return writers;
    }

    private static TransactionVerifier.Writer writer(ProduceRequestData data, ProducedBatchHeader batch) {
        return new TransactionVerifier.Writer(
                Objects.requireNonNullElse(data.transactionalId(), ""), batch.producerId(), batch.producerEpoch());
    }

    /// One Produce in progress, with a result slot per partition. Each slot is filled exactly once, on its
    /// partition's lane. The counter publishes all slots to the thread that fills the last one, which sends the
    /// response.
    private final class PendingProduce {
        private final ClientRequest request;
        private final ProduceRequestData data;
        private final Acks acks;
        private final List<TopicProduceResponse> topics = new ArrayList<>();
        private final AtomicInteger missing = new AtomicInteger();

        /// The appends that must first be verified with the transaction coordinator.
        private final Map<Partition, Consumer<Errors>> unverified = new LinkedHashMap<>(0);

        /// Their checks start when nothing can fail the request as a whole any more, which would release its bytes.
        private final List<CheckedAppend> unchecked = new ArrayList<>(0);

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

        /// Fails every local partition with `error`. Other partitions get their lookup error.
        void rejectAll(Errors error) {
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
            respond();
        }

        /// `writers` is empty if no batch is transactional.
        void appendAll(Set<TransactionVerifier.Writer> writers) {
            if (missing.get() == 0) {
                respond();
                return;
            }
            int topicIndex = 0;
            for (TopicProduceData topic : data.topicData()) {
                List<PartitionProduceResponse> slots = topics.get(topicIndex++).partitionResponses();
                for (int i = 0; i < slots.size(); i++) {
                    append(topic, topic.partitionData().get(i), slots.get(i));
                }
            }
            for (CheckedAppend append : unchecked) append.submit();
            for (TransactionVerifier.Writer writer : writers) verifier.pass(writer, addsPartitions(), unverified);
        }

        /// Older producers add their partitions with AddPartitionsToTxn beforehand.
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
                    BatchCheck check = checks.find(request.connection().id(), partition);
                    if (check != null) {
                        unchecked.add(new CheckedAppend(check, partition, records, slot));
                    } else if (!batch.isTransactional()) {
                        partition.lane().execute(() -> append(partition, records, slot));
                    } else if (unverified.put(partition, error -> appendUnless(error, partition, records, slot))
                            != null) {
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

        /// `error` is the transaction coordinator's result.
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
                    "The transaction coordinator did not confirm that this partition is part of the transaction: "
                            + error);
            onFilled();
        }

        /// An append that a feature checks first.
        private final class CheckedAppend implements CheckedBatches.Continuation {
            private final BatchCheck check;
            private final Partition partition;
            private final MemoryRecords records;
            private final PartitionProduceResponse slot;

            CheckedAppend(BatchCheck check, Partition partition, MemoryRecords records, PartitionProduceResponse slot) {
                this.check = check;
                this.partition = partition;
                this.records = records;
                this.slot = slot;
            }

            void submit() {
                checks.submit(check, request.connection().id(), partition, records, this);
            }

            /// A transactional batch joins the request's others, so that the coordinator is asked once.
            @Override
            public void onCheckedAtOnce(Optional<Rejected> rejection) {
                if (rejection.isEmpty() && new ProducedBatchHeader(records.buffer()).isTransactional()) {
                    unverified.merge(partition, this::onVerified, Consumer::andThen);
                } else onCheckedLater(rejection);
            }

            @Override
            public void onCheckedLater(Optional<Rejected> rejection) {
                ProducedBatchHeader batch = new ProducedBatchHeader(records.buffer());
                if (rejection.isPresent()) partition.lane().execute(() -> reject(rejection.get()));
                else if (!batch.isTransactional()) partition.lane().execute(() -> append(partition, records, slot));
                else verifier.pass(writer(data, batch), addsPartitions(), Map.of(partition, this::onVerified));
            }

            private void onVerified(Errors error) {
                appendUnless(error, partition, records, slot);
            }

            private void reject(Rejected why) {
                if (why.error().exception() instanceof RetriableException) partition.onRetriableRejection(records);
                AppendOutcome outcome = why.error() == Errors.NOT_LEADER_OR_FOLLOWER
                        ? new AppendOutcome.NotLeader()
                        : new AppendOutcome.Rejected(
                                why.error(),
                                why.message(),
                                why.recordErrors(),
                                partition.view().log().startOffset());
                guarded(() -> fill(slot, partition, outcome, records.sizeInBytes()));
                onFilled();
            }
        }

        private PartitionLookup.Found find(TopicProduceData topic, int index) {
            String name = topic.topicId().equals(Uuid.ZERO_UUID)
                    ? topic.name()
                    : lookup.image()
                            .topic(topic.topicId())
                            .map(image -> image.name())
                            .orElse("");
            // Kafka's exception for admin tools must not open a way around the ACLs of subjects.
            boolean isExempt =
                    ADMIN_CLIENT_ID.equals(request.header().clientId()) && !InternalTopics.SCHEMAS.equals(name);
            if (InternalTopics.contains(name) && !isExempt) {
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

        /// Adds the current leader to each partition that failed because this node is not its leader, and returns
        /// the leaders' addresses.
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

        /// Result callbacks run on the partition's lane. A failure in one must not stop the node, because the
        /// append itself has left the log consistent.
        private void guarded(Runnable telling) {
            try {
                telling.run();
            } catch (RuntimeException unforeseen) {
                LOG.atError().setCause(unforeseen).log("failed to build a Produce response");
                failure = unforeseen;
            }
        }

        private void onFilled() {
            if (missing.decrementAndGet() == 0) respond();
        }

        private void respond() {
            if (acks != Acks.NONE) {
                guarded(() -> response = response());
                RuntimeException why = failure;
                if (why == null) request.reply(response);
                else request.fail(why);
                return;
            }
            // With acks=0, the only way to signal an error is to close the connection. The client then refreshes
            // its metadata.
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
