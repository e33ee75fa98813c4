package io.chronik.transactions.api;

import io.chronik.base.Backoff;
import io.chronik.base.Lane;
import io.chronik.log.batch.EndMarker;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.transactions.coordinator.MarkerWriter;
import io.chronik.transactions.coordinator.MarkerWriter.End;
import io.chronik.transactions.coordinator.Transaction;
import io.chronik.transactions.coordinator.TransactionMeter;
import io.chronik.transactions.coordinator.TransactionMeter.Count;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest.TxnMarkerEntry;
import org.apache.kafka.common.requests.WriteTxnMarkersResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the markers of a transaction to the leaders of its partitions, on this node and on others, and retries
/// until all of them have committed the marker. Any thread.
final class MarkerSender implements MarkerWriter {
    private static final Logger LOG = LoggerFactory.getLogger(MarkerSender.class);
    private static final int TIMEOUT_MS = 30_000;
    private static final Backoff BACKOFF = new Backoff(20, 1_000);

    private final int nodeId;
    private final Supplier<ClusterImage> image;
    private final MarkerAppends local;
    private final TrashedMarkers trashed;
    private final PeerLeaders peers;
    private final Lane timers;
    private final TransactionMeter meter;

    /// See [MarkerStamp].
    private final long sender = ThreadLocalRandom.current().nextLong();

    private final AtomicLong givenUp = new AtomicLong();

    MarkerSender(
            int nodeId,
            Supplier<ClusterImage> image,
            MarkerAppends local,
            TrashedMarkers trashed,
            PeerLeaders peers,
            Lane timers,
            TransactionMeter meter) {
        this.nodeId = nodeId;
        this.image = image;
        this.local = local;
        this.trashed = trashed;
        this.peers = peers;
        this.timers = timers;
        this.meter = meter;
    }

    @Override
    public CompletableFuture<Void> write(End end) {
        Sending sending = new Sending(end);
        sending.send(end.partitions());
        return sending.done;
    }

    /// One end on its way to its partitions.
    private final class Sending {
        private final End end;
        private final CompletableFuture<Void> done = new CompletableFuture<>();

        /// Partitions that do not have the marker for sure. Guarded by this.
        private final Set<TopicPartition> missing;

        private long backoffMs;

        Sending(End end) {
            this.end = end;
            this.missing = new HashSet<>(end.partitions());
            meter.add(Count.MARKERS_WAITING, missing.size());
            if (missing.isEmpty()) done.complete(null);
        }

        void send(Set<TopicPartition> partitions) {
            ClusterImage now = image.get();
            trashed.record(end, partitions, now)
                    .ifPresentOrElse(recorded -> sendAfter(recorded, partitions), () -> send(partitions, now));
        }

        /// The markers follow the recorded outcome, so a topic that is restored meanwhile gets one or the other.
        private void sendAfter(CompletableFuture<?> recorded, Set<TopicPartition> partitions) {
            var _ = recorded.whenComplete((_, failure) -> {
                if (failure == null) send(partitions);
                else partitions.forEach(partition -> retry(partition, Errors.forException(failure)));
            });
        }

        private void send(Set<TopicPartition> partitions, ClusterImage now) {
            Map<Integer, List<TopicPartition>> byLeader = new HashMap<>();
            for (TopicPartition partition : partitions) {
                Optional<PartitionImage> known = now.partition(partition);
                if (known.isEmpty()) onAnswer(partition, Errors.NONE); // Its topic was deleted.
                else
                    byLeader.computeIfAbsent(known.get().leader(), _ -> new ArrayList<>())
                            .add(partition);
            }
            byLeader.forEach((leader, led) -> {
                if (leader == nodeId) led.forEach(this::append);
                else if (leader == PartitionImage.NO_LEADER)
                    led.forEach(each -> onAnswer(each, Errors.LEADER_NOT_AVAILABLE));
                else ask(leader, led, epochs(now, led));
            });
        }

        private void append(TopicPartition partition) {
            EndMarker marker = new EndMarker(
                    end.producer().producerId(),
                    end.producer().epoch(),
                    end.coordinatorEpoch(),
                    !end.commits(),
                    CommitTime.of(end));
            var _ = local.append(marker, end.version(), partition, _ -> true)
                    .whenComplete((error, failure) ->
                            onAnswer(partition, failure == null ? error : Errors.forException(failure)));
        }

        private void ask(int leader, List<TopicPartition> partitions, Map<TopicPartition, Integer> leaderEpochs) {
            TxnMarkerEntry entry = new TxnMarkerEntry(
                    end.producer().producerId(),
                    end.producer().epoch(),
                    end.coordinatorEpoch(),
                    end.commits() ? TransactionResult.COMMIT : TransactionResult.ABORT,
                    partitions,
                    end.version());
            var request = new WriteTxnMarkersRequest.Builder(List.of(entry));
            if (end.version() < Transaction.RAISING_EPOCHS) {
                new MarkerStamp(sender, givenUp.get(), leaderEpochs).putOn(request.data);
                CommitTime.putOn(request.data, end);
            }
            var _ = peers.ask(
                            leader,
                            PeerNetwork.Purpose.MARKERS,
                            request,
                            TIMEOUT_MS,
                            () -> epochs(image.get(), partitions).equals(leaderEpochs))
                    .whenComplete((answer, failure) -> {
                        if (failure != null) givenUp.incrementAndGet();
                        Map<TopicPartition, Errors> errors =
                                failure == null ? errorsOf((WriteTxnMarkersResponse) answer) : Map.of();
                        partitions.forEach(partition ->
                                onAnswer(partition, errors.getOrDefault(partition, Errors.NETWORK_EXCEPTION)));
                    });
        }

        private static Map<TopicPartition, Integer> epochs(ClusterImage image, List<TopicPartition> partitions) {
            Map<TopicPartition, Integer> epochs = new HashMap<>();
            for (TopicPartition each : partitions) {
                image.partition(each).ifPresent(state -> epochs.put(each, state.leaderEpoch()));
            }
            return epochs;
        }

        private Map<TopicPartition, Errors> errorsOf(WriteTxnMarkersResponse response) {
            return response.errorsByProducerId().getOrDefault(end.producer().producerId(), Map.of());
        }

        private void onAnswer(TopicPartition partition, Errors error) {
            switch (error) {
                case NONE -> finish(partition);
                // A later epoch has written there, which is only let in when this transaction has ended.
                case INVALID_PRODUCER_EPOCH -> finish(partition);
                default -> retry(partition, error);
            }
        }

        private void finish(TopicPartition partition) {
            meter.add(Count.MARKERS_WAITING, -1);
            boolean all;
            synchronized (this) {
                missing.remove(partition);
                all = missing.isEmpty();
            }
            if (all) done.complete(null);
        }

        private void retry(TopicPartition partition, @Nullable Errors error) {
            if (!end.isWanted().getAsBoolean()) {
                meter.add(Count.MARKERS_WAITING, -1);
                return;
            }
            int leaderless = error == Errors.LEADER_NOT_AVAILABLE ? 1 : 0;
            meter.add(Count.LEADERS_WAITING, leaderless);
            LOG.atDebug()
                    .addKeyValue("partition", partition)
                    .addKeyValue("producerId", end.producer().producerId())
                    .addKeyValue("error", error)
                    .log("A transaction marker was not written; retrying");
            timers.after(nextBackoffMs(), () -> {
                meter.add(Count.LEADERS_WAITING, -leaderless);
                meter.increment(Count.MARKERS_RETRIED);
                send(Set.of(partition));
            });
        }

        private synchronized long nextBackoffMs() {
            backoffMs = BACKOFF.after(backoffMs);
            return backoffMs;
        }
    }
}
