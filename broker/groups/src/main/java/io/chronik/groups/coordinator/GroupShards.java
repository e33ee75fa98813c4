package io.chronik.groups.coordinator;

import io.chronik.coordinators.CoordinatorShards;
import io.chronik.coordinators.ShardPorts;
import io.chronik.groups.coordinator.coverage.CoverageSweeps;
import io.chronik.groups.coordinator.coverage.ShareCoverage;
import io.chronik.metadata.ClusterImage;
import io.chronik.partitions.coordinator.ShareStateAdmin;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Kafka's group coordinator for one incarnation of `__consumer_offsets`, and the requests that wait for it.
final class GroupShards implements CoordinatorShards {
    private static final Logger LOG = LoggerFactory.getLogger(GroupShards.class);

    private final GroupCoordinator library;
    private final ClassicMembers members;
    private final GroupConfigs configs;
    private final GroupAdmission admission;
    private final TrashedOffsets trashed;
    private final ShareCoverage coverage;
    private final CoverageSweeps sweeps;
    private final Time time;
    private TopicMetadata topics = new TopicMetadata();
    /// The newest image that the library did not take.
    private @Nullable ClusterImage missed;

    /// `library` is not started yet, tells `members` of partitions that are unloaded, and keeps
    /// `ledgers` up to date.
    GroupShards(
            GroupCoordinator library,
            ClassicMembers members,
            GroupConfigs configs,
            GroupLedgers ledgers,
            Supplier<ShareStateAdmin> shareStates,
            ShardPorts ports) {
        this.library = library;
        this.members = members;
        this.configs = configs;
        this.admission = new GroupAdmission(ledgers, ports.partitionCount(), ports.timer());
        this.trashed = new TrashedOffsets(library, ledgers, ports.time());
        this.coverage = new ShareCoverage(
                new ShareCoverage.Shards(
                        () -> CoordinatorInternals.runtime(library),
                        library::partitionFor,
                        CoordinatorInternals::coveredPartitions),
                shareStates,
                ports.timer());
        this.sweeps = new CoverageSweeps(coverage);
        this.time = ports.time();
        library.startup(ports::partitionCount);
    }

    GroupCoordinator library() {
        return library;
    }

    GroupAdmission admission() {
        return admission;
    }

    TrashedOffsets trashed() {
        return trashed;
    }

    ShareCoverage coverage() {
        return coverage;
    }

    long nowMs() {
        return time.milliseconds();
    }

    /// Who waits for others of a classic group.
    ClassicMembers members() {
        return members;
    }

    @Override
    public void load(int partition, int leaderEpoch) {
        trashed.onLoad(partition);
        library.onElection(partition, leaderEpoch);
        sweeps.onLoad(partition);
    }

    @Override
    public void unload(int partition) {
        sweeps.onUnload(partition);
        library.onResignation(partition, OptionalInt.empty());
    }

    /// The library blocks while it deletes the offsets of deleted topics. What it did not take comes again before the
    /// next image: a topic of which that one knows nothing any more may have offsets.
    @Override
    public void onImage(ClusterImage image) {
        admission.onImage(image);
        configs.advanceTo(image, library);
        if (missed != null) tell(missed);
        trashed.onImage(image);
        missed = tell(image) ? null : image;
    }

    private boolean tell(ClusterImage image) {
        TopicMetadata next = topics.copy();
        try {
            next.advanceTo(image).ifPresent(step -> trashed.updateLibrary(step, image));
            topics = next;
            sweeps.onImage(image);
            return true;
        } catch (RuntimeException e) {
            LOG.atError()
                    .addKeyValue("appliedIndex", image.appliedIndex())
                    .setCause(e)
                    .log("The group coordinator failed to apply a metadata change; retrying at the next one");
            return false;
        }
    }

    /// A question to all partitions stands behind what they were told before.
    @Override
    public CompletableFuture<Void> whenIdle() {
        return library.listGroups(InternalContext.of(ApiKeys.LIST_GROUPS), new ListGroupsRequestData())
                .handle((_, _) -> null);
    }

    @Override
    public void shutdown() {
        library.shutdown();
        admission.close();
        trashed.close();
    }
}
