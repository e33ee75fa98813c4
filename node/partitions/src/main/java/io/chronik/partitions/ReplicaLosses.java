package io.chronik.partitions;

import io.chronik.protocol.health.OutageFinding;
import io.chronik.replication.ReadOnlyReplica;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;

/// Finds and gives up the replicas whose files are lost or unusable. [OfflineReplicas] then brings them back.
/// Thread-safe.
public final class ReplicaLosses {
    private final ReplicaLifecycle.Host host;
    private final OpenReplicas open;
    private final OfflineReplicas offline;
    private final LostReplicaSearch lostSearch;
    private final QuarantinedReplicas quarantined;

    ReplicaLosses(ReplicaLifecycle.Host host, OpenReplicas open, OfflineReplicas offline) {
        this.host = host;
        this.open = open;
        this.offline = offline;
        this.lostSearch = new LostReplicaSearch(host.store(), offline, open.all(), open.changes());
        this.quarantined = new QuarantinedReplicas(
                host.nodeId(),
                host.store().quarantine(),
                stored -> offline.idOf(stored).flatMap(offline::assigned),
                stored -> offline.idOf(stored)
                        .map(open::get)
                        .map(copy -> copy.view().log()));
        quarantined.registerIn(host.store().space());
    }

    /// Starts reporting lost replicas through `report`. Call it once this node's registration is in the image.
    /// Completes when the metadata relies on none of them, after which the node may be unfenced.
    public CompletableFuture<Void> report(LossReport report) {
        return offline.report(report);
    }

    /// Replaces a damaged replica as a whole, unless it is the last in the ISR.
    public void copyAgain(ReadOnlyReplica replica) {
        takeOffline(replica, ReplicaLoss.PARTS);
    }

    /// Replaces a replica that a scrub has outvoted, unless it is the last in the ISR. Its files are quarantined: the
    /// others may lack a value because of a skip, and not because of a tombstone.
    public void copyOutvoted(ReadOnlyReplica replica) {
        takeOffline(replica, ReplicaLoss.DIVERGED);
    }

    /// Lets another replica lead, because this one cannot repair its log while it does. It keeps its files.
    public void resign(ReadOnlyReplica replica) {
        takeOffline(replica, ReplicaLoss.UNFIT);
    }

    /// Does nothing if `replica` has been closed.
    private void takeOffline(ReadOnlyReplica replica, ReplicaLoss loss) {
        Optional.ofNullable(open.get(replica.id()))
                .filter(replica::equals)
                .ifPresent(partition -> offline.takeOffline(partition, loss));
    }

    /// The number of replicas that are assigned to this node but offline.
    public int offlineCount() {
        return offline.count();
    }

    /// The findings for health. The metadata does not show it if the last ISR member cannot open its log.
    public List<String> findings() {
        return offline.unreadable().stream()
                .map(this::finding)
                .sorted(Comparator.comparing(OutageFinding::is).reversed().thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    private String finding(TopicIdPartition id) {
        String finding =
                "the log of " + id.topicPartition() + " cannot be opened; fix the cause that the node's log names";
        boolean leads = offline.assigned(id)
                .filter(state -> state.leader() == host.nodeId())
                .isPresent();
        return leads ? OutageFinding.of(finding) : finding;
    }

    public boolean isOffline(TopicIdPartition id) {
        return offline.contains(id);
    }

    /// Takes offline the replicas whose directory has disappeared, and retries
    /// opening the unreadable ones. Runs on the calling background thread. Call it often: followers cannot fetch
    /// from such a leader, and would eventually leave the ISR. The last ISR member keeps serving from the files
    /// that it has open.
    public void search() {
        offline.tryUnreadable();
        lostSearch.run();
    }

    /// Deletes old quarantined files, but not those of a replica whose new copy is not in sync yet. Blocks.
    public void deleteOldQuarantine() {
        quarantined.deleteOld(host.wallClock().retentionNowMs());
    }
}
