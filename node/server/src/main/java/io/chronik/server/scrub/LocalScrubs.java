package io.chronik.server.scrub;

import io.chronik.api.HealthChecks;
import io.chronik.partitions.repair.RepairStatus;
import io.chronik.partitions.repair.Repairs;
import io.chronik.protocol.scrub.ScrubRequest;
import io.chronik.protocol.scrub.ScrubStatus;
import io.chronik.protocol.scrub.ScrubStatus.Damage;
import io.chronik.replication.PartitionView;
import io.chronik.replication.fetch.Dispute;
import io.chronik.server.feature.ClusterContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/// This node's part of a [ScrubRequest], and its health findings. Thread-safe.
record LocalScrubs(ClusterContext cluster, Scrubber scrubber, Repairs repairs) {
    private static final int MAX_LISTED = 1_000;
    private static final int MAX_FINDINGS = 5;

    /// Blocks during a skip.
    ScrubStatus handle(ScrubRequest request) {
        long skipped = switch (request) {
            case ScrubRequest.DescribeScrub _ -> 0;
            case ScrubRequest.StartScrub _ -> {
                scrubber.startOver();
                yield 0;
            }
            case ScrubRequest.SkipDamage skip -> skip(skip);
        };
        // The scrubber first: once it has ended, the list has all that it found.
        Optional<ScrubPass> pass = scrubber.running();
        RepairStatus repair = repairs.status();
        List<Damage> damage = damage(repair);
        var node = new ScrubStatus.NodeScrub(
                cluster.nodeId(),
                pass.isPresent(),
                Optional.of(scrubber.state().completedMs()).filter(ms -> ms != ScrubState.NEVER),
                pass.map(ScrubPass::doneBytes).orElse(0L),
                totalBytes(),
                damage.size(),
                repair.foundCount(),
                repair.repairedCount(),
                repair.transferredBytes());
        return new ScrubStatus(List.of(node), damage.stream().limit(MAX_LISTED).toList(), List.of(), skipped);
    }

    private long skip(ScrubRequest.SkipDamage skip) {
        Uuid topicId = cluster.metadata()
                .image()
                .topic(skip.topic())
                .orElseThrow(Errors.UNKNOWN_TOPIC_OR_PARTITION::exception)
                .id();
        return repairs.skip(
                        new TopicIdPartition(topicId, skip.partition(), skip.topic()),
                        skip.firstOffset(),
                        skip.lastOffset() + 1,
                        skip.force())
                .join();
    }

    private long totalBytes() {
        return cluster.replicas().allReadOnly().stream()
                .mapToLong(partition -> partition.view().log().sizeBytes())
                .sum();
    }

    private List<Damage> damage(RepairStatus repair) {
        Stream<Damage> ranges = repair.ranges().stream()
                .map(range -> new Damage(
                        cluster.nodeId(),
                        range.partition().topic(),
                        range.partition().partition(),
                        range.fromOffset(),
                        Math.max(range.fromOffset(), range.toOffset() - 1),
                        range.noIntactCopy() ? Damage.NO_COPY : Damage.REPAIRING));
        Stream<Damage> disputed = scrubber.disputes().stream()
                .map(range -> new Damage(
                        cluster.nodeId(),
                        range.id().topic(),
                        range.id().partition(),
                        range.firstOffset(),
                        range.lastOffset(),
                        Damage.DISPUTED));
        Stream<Damage> trashed = scrubber.recent().stream().flatMap(pass -> pass.trash().damage().stream());
        return Stream.concat(ranges, Stream.concat(disputed, trashed))
                .distinct()
                .sorted(Comparator.comparing(Damage::state)
                        .thenComparing(Damage::topic)
                        .thenComparingInt(Damage::partition))
                .toList();
    }

    List<String> findings() {
        List<Damage> damage = damage(repairs.status());
        List<String> findings = new ArrayList<>(
                damage.stream().limit(MAX_FINDINGS).map(LocalScrubs::finding).toList());
        if (damage.size() > MAX_FINDINGS)
            findings.add("there are " + damage.size() + " damaged ranges; `chronik scrub status` lists them");
        if (scrubber.recent().stream().anyMatch(pass -> pass.unreadableCount() > 0))
            findings.add(
                    "the scrub could not read every replica; see the node's log, and then run `chronik scrub start`");
        if (scrubber.isTooSlowFor(totalBytes()))
            findings.add("a scrub cannot read all replicas within chronik.scrub.interval.ms;"
                    + " raise that or chronik.scrub.bytes.per.second");
        findings.addAll(HealthChecks.firstOf(cluster.replicas().lost().findings(), MAX_FINDINGS, "cannot be opened"));
        List<String> disputes = cluster.replicas().allReadOnly().stream()
                .flatMap(partition -> dispute(partition.id(), partition.view()).stream())
                .toList();
        findings.addAll(HealthChecks.firstOf(disputes, MAX_FINDINGS, "replicas disagree with their leaders"));
        findings.addAll(HealthChecks.firstOf(
                cluster.replicas().maintenance().compactions().abandoned(),
                MAX_FINDINGS,
                "partitions are not being compacted"));
        return findings;
    }

    private static Optional<String> dispute(TopicIdPartition id, PartitionView view) {
        return view.dispute()
                .map(dispute -> "node " + view.assignment().leader()
                        + switch (dispute) {
                            case Dispute.Start(long offset) ->
                                " has deleted " + id.topicPartition() + " below offset " + offset
                                        + ", which has not expired here and is kept;"
                                        + " compare the retention settings of the nodes,"
                                        + " or confirm the deletion with chronik topic trim";
                            case Dispute.End(long offset) ->
                                " lacks committed records of " + id.topicPartition() + " from offset " + offset
                                        + " on; this node may have their only copy,"
                                        + " so save its directory of that partition";
                        });
    }

    private static String finding(Damage range) {
        return "offsets " + range.firstOffset() + " to " + range.lastOffset() + " of " + range.topic() + "-"
                + range.partition()
                + switch (range.state()) {
                    case Damage.NO_COPY ->
                        " are damaged, and have no intact copy; to give them up, run `" + range.skipCommand() + "`";
                    case Damage.DISPUTED -> " differ between the replicas; compare them with `chronik log dump`";
                    case Damage.TRASHED ->
                        " are damaged in the trash; to repair them, run `chronik topic restore`, or else purge the topic";
                    default -> " are damaged, and are being repaired";
                };
    }
}
