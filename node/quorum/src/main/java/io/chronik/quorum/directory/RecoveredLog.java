package io.chronik.quorum.directory;

import io.chronik.host.config.HostPort;
import io.chronik.log.disk.FileDisk;
import io.chronik.metadata.Command;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.RaftSettings;
import io.chronik.quorum.address.NodeAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.raft.internals.KRaftControlRecordStateMachine;
import org.apache.kafka.raft.internals.KafkaRaftMetrics;
import org.apache.kafka.raft.internals.RecordsIterator;
import org.apache.kafka.snapshot.RawSnapshotReader;

/// What the local metadata log says before the node joins the quorum: its end offset, and the addresses of the
/// other voters.
public record RecoveredLog(long endOffset, List<NodeAddress> otherVoters) {
    private static final int READ_BYTES = 1 << 20;

    public RecoveredLog {
        otherVoters = List.copyOf(otherVoters);
    }

    /// Recovers the log and closes it again. Blocks on the disk.
    public static RecoveredLog read(NodeIdentity identity, MetadataDirectory directory, RaftSettings settings) {
        RaftLog log = RaftLogs.open(new FileDisk(), directory, settings.sizes());
        try {
            return new RecoveredLog(log.endOffset().offset(), otherVoters(log, identity, settings.listener()));
        } finally {
            log.close();
        }
    }

    /// The newest internal address of each node, this one too, as a voter and as registered. Recovers the log, decodes
    /// all of it, and closes it again. Blocks on the disk.
    public static Set<NodeAddress> addresses(MetadataDirectory directory, RaftSettings settings) {
        RaftLog log = RaftLogs.open(new FileDisk(), directory, settings.sizes());
        try {
            Map<Integer, NodeAddress> registered = new TreeMap<>();
            forEachCommand(log, command -> {
                if (command instanceof Command.AddNode(var node))
                    NodeAddress.registered(node, settings.listener()).ifPresent(at -> registered.put(node.id(), at));
            });
            Set<NodeAddress> all = new LinkedHashSet<>(voters(log, settings.listener()));
            all.addAll(registered.values());
            return all;
        } finally {
            log.close();
        }
    }

    /// The addresses of the other voters in the newest voter set. Reads the whole log.
    public static List<NodeAddress> otherVoters(RaftLog log, NodeIdentity self, String listener) {
        return voters(log, listener).stream()
                .filter(voter -> voter.nodeId() != self.nodeId())
                .toList();
    }

    private static List<NodeAddress> voters(RaftLog log, String listener) {
        VoterSet voters = voterSet(log);
        return voters.voterIds().stream()
                .sorted()
                .flatMap(id -> voters.voterNode(id, ListenerName.normalised(listener)).stream())
                .map(voter -> new NodeAddress(voter.id(), new HostPort(voter.host(), voter.port())))
                .toList();
    }

    static VoterSet voterSet(RaftLog log) {
        try (Metrics unused = new Metrics();
                KafkaRaftMetrics none = new KafkaRaftMetrics(unused, "recovery")) {
            KRaftControlRecordStateMachine state = new KRaftControlRecordStateMachine(
                    VoterSet.empty(),
                    log,
                    new RaftEntry.Serde(),
                    KafkaRaftClient.MAX_BATCH_SIZE_BYTES,
                    new LogContext("[raft recovery] "),
                    none,
                    ignored -> {});
            state.updateState();
            return state.lastVoterSet();
        }
    }

    /// The [Command.RaftEpoch]s that the newest snapshot begins with. Decodes nothing behind them.
    public static List<Command> snapshotEpochs(RaftLog log) {
        List<Command> epochs = new ArrayList<>();
        Optional<RawSnapshotReader> snapshot = log.latestSnapshot();
        if (snapshot.isEmpty()) return epochs;
        try (RecordsIterator<RaftEntry> batches = batches(snapshot.get().records())) {
            while (batches.hasNext()) {
                for (RaftEntry entry : batches.next()) {
                    if (!(entry.command() instanceof Command.RaftEpoch)) return epochs;
                    epochs.add(entry.command());
                }
            }
        }
        return epochs;
    }

    static void forEachCommand(RaftLog log, Consumer<Command> action) {
        long offset = log.startOffset();
        Optional<RawSnapshotReader> snapshot = log.latestSnapshot();
        if (snapshot.isPresent()) {
            var _ = forEachCommand(snapshot.get().records(), action);
            offset = snapshot.get().snapshotId().offset();
        }
        while (offset < log.endOffset().offset())
            offset = forEachCommand(log.read(offset, Isolation.UNCOMMITTED, READ_BYTES).records, action);
    }

    /// Returns the offset after the last batch.
    private static long forEachCommand(Records records, Consumer<Command> action) {
        long endOffset = Long.MAX_VALUE;
        try (RecordsIterator<RaftEntry> batches = batches(records)) {
            while (batches.hasNext()) {
                Batch<RaftEntry> batch = batches.next();
                batch.forEach(entry -> action.accept(entry.command()));
                endOffset = batch.lastOffset() + 1;
            }
        }
        return endOffset;
    }

    private static RecordsIterator<RaftEntry> batches(Records records) {
        return new RecordsIterator<>(
                records,
                new RaftEntry.Serde(),
                BufferSupplier.create(),
                KafkaRaftClient.MAX_BATCH_SIZE_BYTES,
                true,
                new LogContext("[raft recovery] "));
    }
}
