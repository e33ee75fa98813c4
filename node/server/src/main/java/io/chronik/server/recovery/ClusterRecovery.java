package io.chronik.server.recovery;

import io.chronik.base.Invariant;
import io.chronik.host.config.HostPort;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.disk.OverlayDisk;
import io.chronik.metadata.controller.recovery.RecoveryPlan;
import io.chronik.metadata.controller.recovery.RecoveryPlanner;
import io.chronik.metadata.controller.recovery.Survivor;
import io.chronik.quorum.QuorumId;
import io.chronik.quorum.address.NodeAddress;
import io.chronik.quorum.directory.BootstrapNode;
import io.chronik.quorum.directory.StoredMetadata;
import io.chronik.quorum.directory.UnusableDataDirectory;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// Makes a working cluster from the data directories that survive a lost majority.
///
/// [#prepare] locks the directories and rehearses the recovery on an [OverlayDisk], which gives the report. [#apply]
/// then takes four steps, each in all directories before the next:
///
/// 1. Mark the directory as pending. No node starts in it from here on.
/// 2. Repair the logs ([LogRepair]).
/// 3. Replace the metadata, keeping the old one.
/// 4. Remove the mark.
///
/// After a crash, the same command plans again from the old metadata and the present logs. Once one directory has
/// completed step 4, its node may have run, so only that step is repeated in the others.
public final class ClusterRecovery implements AutoCloseable {

    /// @param probes whether to check that the other nodes do not run
    public record Request(
            List<Path> directories,
            boolean dryRun,
            boolean probes,
            boolean usesBackup,
            int maxReplicationFactor,
            long nowMs) {}

    private record Planned(RecoveryPlan plan, StoredMetadata metadata, RecoveryReport report) {}

    private final Request request;
    private final InternalFormats formats;
    private final StoreSurvey store;
    private final List<AutoCloseable> locks = new ArrayList<>();
    private final List<SurvivorDirectory> directories = new ArrayList<>();
    private QuorumId recovered = QuorumId.original("");
    private @Nullable Planned planned;

    private ClusterRecovery(Request request, InternalFormats formats, StoreSurvey store) {
        this.request = request;
        this.formats = formats;
        this.store = store;
    }

    /// Changes nothing. The directories stay locked until the result is closed.
    ///
    /// @throws RecoveryRejected if they cannot or need not be recovered
    public static ClusterRecovery prepare(Request request, InternalFormats formats, StoreSurvey store) {
        ClusterRecovery recovery = new ClusterRecovery(request, formats, store);
        try {
            recovery.inspect();
            recovery.plan();
            return recovery;
        } catch (IOException | RuntimeException e) {
            recovery.close();
            if (e instanceof RecoveryRejected rejected) throw rejected;
            if (e instanceof UnusableDataDirectory) throw new RecoveryRejected(String.valueOf(e.getMessage()), e);
            throw new RecoveryRejected(
                    "cannot read " + request.directories() + ", so nothing was changed: " + reason(e), e);
        }
    }

    private static String reason(Exception failure) {
        return failure instanceof FileSystemException || failure.getMessage() == null
                ? failure.toString()
                : failure.getMessage();
    }

    private void inspect() throws IOException {
        Set<Path> seen = new HashSet<>();
        for (Path path : request.directories()) {
            if (Files.exists(path) && !seen.add(path.toRealPath())) continue;
            locks.add(SurvivorDirectory.lock(path, request.dryRun()));
            directories.add(SurvivorDirectory.inspect(path.toAbsolutePath()));
        }
        directories.sort(Comparator.comparingInt(SurvivorDirectory::nodeId));
    }

    private void plan() throws IOException {
        Optional<QuorumId> interrupted = SurvivorChecks.interrupted(directories);
        recovered = interrupted.orElseGet(
                () -> directories.getFirst().identity().quorum().recovered(Uuid.randomUuid()));
        if (directories.stream()
                .anyMatch(one -> !one.isPending() && one.identity().quorum().equals(recovered))) return;

        // The order in which Raft compares logs.
        SurvivorDirectory newest = Collections.max(
                directories,
                Comparator.<SurvivorDirectory>comparingInt(one -> one.metadata().epoch())
                        .thenComparingLong(one -> one.metadata().image().appliedIndex()));
        StoredMetadata old = newest.metadata();
        if (interrupted.isEmpty()) {
            SurvivorChecks.checkNeeded(directories, newest);
            if (request.probes())
                SurvivorChecks.checkStopped(directories, old, LiveNodes.probe(newest, otherNodes(newest)));
        }
        BootstrapNode voter =
                new BootstrapNode(newest.nodeId(), newest.identity().directoryId(), ownAddress(newest));
        try (OpenStores stores = new OpenStores(directories, new OverlayDisk(new FileDisk()), request.nowMs())) {
            List<Survivor> survivors = stores.logs().stream()
                    .map(logs -> LogSurvey.of(logs, old.image()))
                    .toList();
            int unknownCount = stores.logs().stream()
                    .mapToInt(logs -> LogSurvey.unknownCount(logs, old.image()))
                    .sum();
            StoreSurvey.Result stored = store.survey(newest.identity().clusterId(), old.image());
            RecoveryPlan plan = RecoveryPlanner.plan(
                    stored.image(),
                    survivors,
                    new RecoveryPlanner.Options(
                            recovered.generation(),
                            request.nowMs(),
                            request.maxReplicationFactor(),
                            request.usesBackup()));
            LogRepair.Result repairs = LogRepair.run(plan, stores.logs(), formats);
            planned = new Planned(
                    plan,
                    new StoredMetadata(
                            plan.image(),
                            old.epoch() + RecoveryPlanner.EPOCH_SKIP,
                            List.of(voter),
                            old.listener(),
                            request.nowMs()),
                    RecoveryReport.of(newest, plan, repairs, unknownCount, stored.warnings()));
        }
    }

    /// The other nodes, without the addresses that a moved node must not contact (`docs/design/membership.md`).
    private List<NodeAddress> otherNodes(SurvivorDirectory newest) {
        return addresses(newest.metadata())
                .filter(node -> directories.stream().noneMatch(survivor -> survivor.nodeId() == node.nodeId()))
                .filter(node -> !newest.properties().addresses().former().contains(node))
                .distinct()
                .toList();
    }

    private static HostPort ownAddress(SurvivorDirectory survivor) {
        return Optional.ofNullable(survivor.properties().addresses().own())
                .or(() -> addresses(survivor.metadata())
                        .filter(node -> node.nodeId() == survivor.nodeId())
                        .map(NodeAddress::address)
                        .findFirst())
                .orElseThrow(() -> new RecoveryRejected("node " + survivor.nodeId() + " of " + survivor.path()
                        + " never registered with its cluster; pass the data directory of another node"));
    }

    private static Stream<NodeAddress> addresses(StoredMetadata metadata) {
        return Stream.concat(
                metadata.voters().stream().map(voter -> new NodeAddress(voter.id(), voter.address())),
                new TreeMap<>(metadata.image().nodes())
                        .values().stream().flatMap(node -> NodeAddress.registered(node, metadata.listener()).stream()));
    }

    /// Empty if an interrupted recovery only has its last step left.
    public Optional<RecoveryReport> report() {
        return Optional.ofNullable(planned).map(Planned::report);
    }

    /// Where each directory keeps what the recovery replaces.
    public List<Path> backups() {
        return directories.stream()
                .map(directory -> directory.backup(recovered))
                .toList();
    }

    /// Recovers the directories. `afterStep` runs whenever a step is durable in one of them.
    public void apply(Runnable afterStep) throws IOException {
        Invariant.check(!request.dryRun(), "a dry run must change nothing");
        if (planned != null) replace(planned, afterStep);
        for (SurvivorDirectory directory : directories) {
            if (planned == null && !directory.isPending()) continue;
            directory.complete(recovered);
            afterStep.run();
        }
    }

    private void replace(Planned next, Runnable afterStep) throws IOException {
        for (SurvivorDirectory directory : directories) {
            directory.begin(recovered, next.report().survivors());
            afterStep.run();
        }
        // The stores take the same locks. In between, the marks keep nodes out.
        close();
        try (OpenStores stores = new OpenStores(directories, new FileDisk(), request.nowMs())) {
            var _ = LogRepair.run(next.plan(), stores.logs(), formats);
            afterStep.run();
            for (SurvivorDirectory directory : directories) {
                directory.replaceMetadata(recovered, next.metadata());
                afterStep.run();
            }
        }
    }

    /// Unlocks the directories.
    @Override
    public void close() {
        locks.forEach(lock -> Utils.closeQuietly(lock, "the lock of a data directory"));
        locks.clear();
    }
}
