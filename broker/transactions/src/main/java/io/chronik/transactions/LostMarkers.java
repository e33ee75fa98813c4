package io.chronik.transactions;

import io.chronik.admin.transaction.TransactionAborter;
import io.chronik.admin.transaction.TransactionStart;
import io.chronik.api.client.Impersonation;
import io.chronik.log.producer.ActiveProducer;
import io.chronik.metadata.PartitionImage;
import io.chronik.partitions.LeadershipListener;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.append.DoubtedTransactions;
import io.chronik.server.feature.ClusterContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.internals.Topic;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Aborts the transactions whose markers an unclean election has lost. Their coordinators have finished with them, so
/// they would block `read_committed` consumers for good. A commit is not repeated, because records may be lost too.
/// Thread-safe. It has a thread only while a transaction from before such an election is open.
final class LostMarkers implements LeadershipListener {
    private static final Logger LOG = LoggerFactory.getLogger(LostMarkers.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int TIMEOUT_MS = 5_000;

    /// One listing can miss a live transaction whose coordinator is moving.
    private static final int CERTAIN_ABSENCES = 30;

    private final ClusterContext cluster;
    private final Set<ReadOnlyReplica> watched = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isRunning = new AtomicBoolean();

    LostMarkers(ClusterContext cluster) {
        this.cluster = cluster;
    }

    @Override
    public void onLeading(ReadOnlyReplica partition, int leaderEpoch) {
        if (suspects(partition).isEmpty()) return;
        watched.add(partition);
        if (isRunning.compareAndSet(false, true)) Thread.startVirtualThread(this::run);
    }

    @Override
    public void onNotLeading(ReadOnlyReplica partition, int leaderEpoch) {
        watched.remove(partition);
    }

    private static List<TransactionStart> suspects(ReadOnlyReplica partition) {
        PartitionView view = partition.view();
        if (!view.leading() || view.assignment().isMirror()) return List.of();
        return DoubtedTransactions.in(view.assignment().uncleanEpoch(), view.log()).stream()
                .map(ActiveProducer::transactionStart)
                .map(start -> new TransactionStart(
                        partition.id().topic(), partition.id().partition(), start))
                .toList();
    }

    private void run() {
        do {
            try {
                abortUntilNoneIsLeft();
            } catch (InterruptedException _) {
                return;
            } finally {
                isRunning.set(false);
            }
        } while (!watched.isEmpty() && isRunning.compareAndSet(false, true));
    }

    private void abortUntilNoneIsLeft() throws InterruptedException {
        Admin admin = null;
        Map<TransactionStart, Integer> absences = Map.of();
        try {
            while (!watched.isEmpty()) {
                try {
                    if (admin == null) admin = Admin.create(cluster.client().clientProperties(Impersonation.OF_NODE));
                    absences = allCoordinatorsLead() ? abortHanging(admin, absences) : Map.of();
                    watched.removeIf(partition -> suspects(partition).isEmpty());
                } catch (RuntimeException failure) {
                    LOG.atDebug().setCause(failure).log("cannot look for transactions without a marker; retrying");
                }
                Thread.sleep(PAUSE);
            }
        } finally {
            if (admin != null) admin.close(Duration.ZERO);
        }
    }

    /// A coordinator without a leader would be missing from the list of transactions.
    private boolean allCoordinatorsLead() {
        return cluster.metadata().image().topic(Topic.TRANSACTION_STATE_TOPIC_NAME).stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(PartitionImage::hasLeader);
    }

    /// Returns how often in a row no coordinator has listed each transaction's producer.
    private Map<TransactionStart, Integer> abortHanging(Admin admin, Map<TransactionStart, Integer> earlierAbsences)
            throws InterruptedException {
        TransactionAborter aborter = new TransactionAborter(admin, TIMEOUT_MS, false);
        Map<TransactionStart, Integer> absences = new HashMap<>();
        for (ReadOnlyReplica partition : watched) {
            for (TransactionStart start : suspects(partition)) {
                int count = earlierAbsences.getOrDefault(start, 0) + 1;
                report(start, aborter.hanging(start, () -> {
                    absences.put(start, count);
                    return count >= CERTAIN_ABSENCES;
                }));
            }
        }
        return absences;
    }

    private static void report(TransactionStart start, Future<?> abort) throws InterruptedException {
        try {
            abort.get();
            LOG.atWarn()
                    .addKeyValue("partition", start.topicPartition())
                    .addKeyValue("offset", start.startOffset())
                    .log("aborted a transaction whose marker was lost in an unclean election");
        } catch (ExecutionException _) {
            // Its coordinator still has it, or does not respond.
        }
    }
}
