package io.chronik.transactions;

import io.chronik.admin.transaction.TransactionAborter;
import io.chronik.admin.transaction.TransactionStart;
import io.chronik.api.client.Impersonation;
import io.chronik.log.producer.ActiveProducer;
import io.chronik.metadata.PartitionImage;
import io.chronik.partitions.LeadershipListener;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.server.feature.ClusterContext;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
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

    /// The open transactions that began before the last unclean election.
    private static List<TransactionStart> suspects(ReadOnlyReplica partition) {
        PartitionView view = partition.view();
        int uncleanEpoch = view.assignment().uncleanEpoch();
        if (uncleanEpoch < 0 || !view.leading() || view.assignment().isMirror()) return List.of();
        return view.log().producers().stream()
                .map(ActiveProducer::transactionStart)
                .filter(start -> start >= 0 && view.log().epochAt(start).orElse(-1) < uncleanEpoch)
                .map(start -> new TransactionStart(
                        partition.id().topic(), partition.id().partition(), start))
                .toList();
    }

    private void run() {
        try {
            do {
                while (!watched.isEmpty()) {
                    if (allCoordinatorsLead()) abortHanging();
                    Thread.sleep(PAUSE);
                    watched.removeIf(partition -> suspects(partition).isEmpty());
                }
                isRunning.set(false);
            } while (!watched.isEmpty() && isRunning.compareAndSet(false, true));
        } catch (InterruptedException _) {
            isRunning.set(false);
        }
    }

    /// A coordinator without a leader would be missing from the list of transactions.
    private boolean allCoordinatorsLead() {
        return cluster.metadata().image().topic(Topic.TRANSACTION_STATE_TOPIC_NAME).stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(PartitionImage::hasLeader);
    }

    private void abortHanging() throws InterruptedException {
        try (Admin admin = Admin.create(cluster.client().clientProperties(Impersonation.OF_NODE))) {
            TransactionAborter aborter = new TransactionAborter(admin, TIMEOUT_MS, false);
            for (ReadOnlyReplica partition : watched) {
                for (TransactionStart start : suspects(partition)) abort(aborter, start);
            }
        } catch (KafkaException failure) {
            LOG.atDebug().setCause(failure).log("cannot look for transactions without a marker; retrying");
        }
    }

    private static void abort(TransactionAborter aborter, TransactionStart start) throws InterruptedException {
        try {
            aborter.hanging(start).get();
            LOG.atWarn()
                    .addKeyValue("partition", start.topicPartition())
                    .addKeyValue("offset", start.startOffset())
                    .log("aborted a transaction whose marker was lost in an unclean election");
        } catch (ExecutionException _) {
            // Its coordinator still has it, or does not respond.
        }
    }
}
