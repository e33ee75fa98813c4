package io.chronik.partitions.api.records;

import io.chronik.api.records.BatchCheck;
import io.chronik.api.request.ApiHandler;
import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.TopicImage;
import io.chronik.net.ClientRequest;
import io.chronik.replication.Partition;
import io.chronik.replication.append.Acks;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceRequest;
import org.jspecify.annotations.Nullable;

/// Produce: passes each batch to its partition. [PendingProduce] responds when all of them are as durable as `acks`
/// requires.
public final class ProduceHandler implements ApiHandler {
    private static final short FIRST_VERSION_BY_ID = 13;

    /// Clients that use an older version cannot read zstd either (KIP-110).
    private static final short FIRST_VERSION_WITH_ZSTD = 7;

    private static final String ADMIN_CLIENT_ID = "__admin_client";

    private final PartitionLookup lookup;
    private final LeaderHints leaders;
    private final TransactionVerifier verifier;
    private final CheckedBatches checks;
    private final ProduceMeter meter;
    private final ConnectionRejections rejections = new ConnectionRejections();

    public ProduceHandler(
            PartitionLookup lookup,
            LeaderHints leaders,
            TransactionVerifier verifier,
            BatchCheck.Source checks,
            ProduceMeter meter) {
        this.lookup = lookup;
        this.leaders = leaders;
        this.verifier = verifier;
        this.checks = new CheckedBatches(checks);
        this.meter = meter;
    }

    @Override
    public void handle(ClientRequest request) {
        PendingProduce pending = new PendingProduce(request, leaders, meter, rejections);
        new Routing(request, pending).run();
        pending.onPartDone();
    }

    /// Takes the batches of one request to their partitions. No append or check starts before the last batch is
    /// routed, because a failure of the whole request releases the bytes that they read.
    private final class Routing {
        private final ClientRequest request;
        private final ProduceRequestData data;
        private final short version;
        private final PendingProduce pending;
        private final ClusterImage image = lookup.image();
        private final List<ProducedBatch> direct = new ArrayList<>();
        private final List<CheckedAppend> checked = new ArrayList<>();

        /// The appends that must first be verified with the transaction coordinator.
        private final Map<Partition, Consumer<Errors>> unverified = new LinkedHashMap<>();

        Routing(ClientRequest request, PendingProduce pending) {
            this.request = request;
            this.data = ((ProduceRequest) request.body()).data();
            this.version = request.header().apiVersion();
            this.pending = pending;
        }

        void run() {
            Set<TransactionVerifier.Writer> writers = writers();
            Errors error = requestError(writers);
            for (PendingProduce.Topic topic : pending.topics()) route(topic, error);
            if (error != Errors.NONE) return;
            for (ProducedBatch batch : direct) batch.submit();
            for (CheckedAppend append : checked) append.submit();
            for (TransactionVerifier.Writer writer : writers) verifier.pass(writer, addsPartitions(), unverified);
        }

        /// The transactional producers of the request's batches. A valid request has at most one.
        private Set<TransactionVerifier.Writer> writers() {
            Set<TransactionVerifier.Writer> writers = new HashSet<>();
            for (PendingProduce.Topic topic : pending.topics()) {
                for (ProducedBatch batch : topic.batches()) if (batch.isTransactional()) writers.add(writer(batch));
            }
            return writers;
        }

        private TransactionVerifier.Writer writer(ProducedBatch batch) {
            ProducedBatchHeader header = batch.header();
            return new TransactionVerifier.Writer(
                    Objects.requireNonNullElse(data.transactionalId(), ""),
                    header.producerId(),
                    header.producerEpoch());
        }

        /// The error for every local partition, or NONE.
        private Errors requestError(Set<TransactionVerifier.Writer> writers) {
            if (Acks.of(data.acks()).isEmpty()) return Errors.INVALID_REQUIRED_ACKS;
            if (!writers.isEmpty() && data.transactionalId() == null)
                return Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
            return writers.size() > 1 ? Errors.INVALID_PRODUCER_ID_MAPPING : Errors.NONE;
        }

        /// Older producers add their partitions with AddPartitionsToTxn beforehand.
        private boolean addsPartitions() {
            return version > ProduceRequest.LAST_STABLE_VERSION_BEFORE_TRANSACTION_V2;
        }

        private void route(PendingProduce.Topic sent, Errors requestError) {
            boolean byId = version >= FIRST_VERSION_BY_ID || !sent.id().equals(Uuid.ZERO_UUID);
            TopicImage topic = (byId ? image.topic(sent.id()) : image.topic(sent.name())).orElse(null);
            if (isForbidden(topic == null ? sent.name() : topic.name())) {
                for (ProducedBatch batch : sent.batches()) batch.fail(Errors.INVALID_TOPIC_EXCEPTION, null);
            } else if (topic == null) {
                Errors unknown = byId ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION;
                for (ProducedBatch batch : sent.batches()) batch.fail(unknown, null);
            } else {
                BatchCheck check = checks.forTopic(image, topic.name());
                for (ProducedBatch batch : sent.batches()) {
                    switch (lookup.find(topic, batch.index())) {
                        case PartitionLookup.Found.Missing(Errors error) -> batch.fail(error, null);
                        case PartitionLookup.Found.Local(Partition partition) -> {
                            if (requestError == Errors.NONE) route(batch, partition, check);
                            else batch.fail(requestError, null);
                        }
                    }
                }
            }
        }

        /// Kafka's exception for admin tools must not open a way around the ACLs of subjects.
        private boolean isForbidden(String topic) {
            if (!InternalTopics.contains(topic)) return false;
            return !ADMIN_CLIENT_ID.equals(request.header().clientId()) || !Topic.isInternal(topic);
        }

        private void route(ProducedBatch batch, Partition partition, @Nullable BatchCheck ofTopic) {
            if (!batch.hasRecords()) {
                batch.fail(Errors.INVALID_RECORD, "The request has no records for this partition.");
                return;
            }
            if (version < FIRST_VERSION_WITH_ZSTD && batch.header().isZstd()) {
                batch.fail(Errors.UNSUPPORTED_COMPRESSION_TYPE, "zstd needs version 7 of Produce.");
                return;
            }
            batch.routeTo(partition);
            pending.delay(partition.compaction().producerPauseMs(batch.records().sizeInBytes()), partition.lane());
            BatchCheck check = checks.find(ofTopic, request.connection().id(), partition);
            if (check != null) checked.add(new CheckedAppend(check, batch));
            else if (!batch.isTransactional()) direct.add(batch);
            else if (unverified.put(partition, batch::onVerified) != null) {
                throw new InvalidRequestException("The request contains the same partition twice.");
            }
        }

        /// An append that a feature checks first.
        private final class CheckedAppend implements CheckedBatches.Continuation {
            private final BatchCheck check;
            private final ProducedBatch batch;

            CheckedAppend(BatchCheck check, ProducedBatch batch) {
                this.check = check;
                this.batch = batch;
            }

            void submit() {
                checks.submit(check, request.connection().id(), batch.partition(), batch.records(), this);
            }

            /// A transactional batch joins the request's others, so that the coordinator is asked once.
            @Override
            public void onCheckedAtOnce(Optional<Rejected> rejection) {
                if (rejection.isEmpty() && batch.isTransactional()) {
                    unverified.merge(batch.partition(), batch::onVerified, Consumer::andThen);
                } else onCheckedLater(rejection);
            }

            @Override
            public void onCheckedLater(Optional<Rejected> rejection) {
                if (rejection.isPresent()) batch.reject(rejection.get());
                else if (!batch.isTransactional()) batch.submit();
                else verifier.pass(writer(batch), addsPartitions(), Map.of(batch.partition(), batch::onVerified));
            }
        }
    }
}
