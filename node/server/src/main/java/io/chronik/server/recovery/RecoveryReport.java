package io.chronik.server.recovery;

import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.TrashImage;
import io.chronik.metadata.TrashedTopic;
import io.chronik.metadata.controller.recovery.LostHistory;
import io.chronik.metadata.controller.recovery.RecoveredPartition;
import io.chronik.metadata.controller.recovery.RecoveredPartition.Status;
import io.chronik.metadata.controller.recovery.RecoveryPlan;
import io.chronik.metadata.controller.recovery.Regrowth;
import io.chronik.quorum.directory.StoredMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.common.internals.Topic;

/// What a recovery keeps, loses and changes. The names of the components are the fields of the command's JSON output.
///
/// @param voter the survivor that becomes the only voter
/// @param metadataTime when the surviving metadata was last written
/// @param warnings one sentence for each consequence that the operator should know
public record RecoveryReport(
        String clusterId,
        int generation,
        List<Integer> survivors,
        List<Integer> lostNodes,
        int voter,
        long metadataOffset,
        Instant metadataTime,
        List<PartitionReport> partitions,
        List<LogRepair.EndedTransaction> transactions,
        List<OffsetRewinds.RewoundOffset> groupOffsets,
        List<String> warnings) {

    private static final int MAX_NAMES = 10;

    /// @param status `in-sync`, `behind`, `damaged`, `from-store` or `no-replica`
    /// @param node the survivor whose log is kept
    public record PartitionReport(
            String topic,
            int partition,
            boolean internal,
            String status,
            int node,
            long startOffset,
            long endOffset,
            List<Integer> formerReplicas,
            List<Integer> formerIsr,
            List<Integer> replicas) {

        static PartitionReport of(RecoveredPartition partition) {
            String topic = partition.id().topic();
            return new PartitionReport(
                    topic,
                    partition.id().partition(),
                    InternalTopics.contains(topic),
                    partition.status().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                    partition.leader(),
                    partition.log().startOffset(),
                    partition.log().endOffset(),
                    partition.before().replicas(),
                    partition.before().isr(),
                    partition.after().replicas());
        }
    }

    static RecoveryReport of(
            SurvivorDirectory newest,
            RecoveryPlan plan,
            LogRepair.Result repairs,
            int unknownCount,
            List<String> ofStore) {
        StoredMetadata metadata = newest.metadata();
        List<String> warnings = new ArrayList<>();
        warnings.add("The metadata is node " + newest.nodeId() + "'s, last written at " + time(metadata.modifiedMs())
                + ". If the other nodes went on without it, their later records, topics, settings, users and ACLs are"
                + " lost, even in partitions shown as in-sync.");
        warnings.addAll(ofStore);
        if (unknownCount > 0) {
            warnings.add(
                    "Partition directories of no current topic: " + unknownCount
                            + ". Unless the topic is in the trash, the node moves them to quarantine/ and deletes them a day later.");
        }
        if (plan.partitions().stream().anyMatch(partition -> partition.status() == Status.FROM_STORE)) {
            warnings.add(
                    "Partitions shown as from-store continue from their copies in the object store, whose records this command"
                            + " has not checked. Their local logs move to quarantine/ for a day. Check the store first with"
                            + " `chronik backup verify`. If the backup is lost, pass --skip-backup.");
        }
        groups(plan, repairs, warnings);
        transactions(plan, repairs, warnings);
        schemas(plan, warnings);
        trash(plan.image().trash()).ifPresent(warnings::add);
        if (Regrowth.remaining(plan.image()) > 0) {
            warnings.add(
                    "Until nodes join, acks=all waits only for the remaining replicas, whatever min.insync.replicas"
                            + " says. A record may then be on one disk only.");
        }
        if (MetadataVersions.finalized(metadata.image()) < MetadataVersions.finalized(plan.image())) {
            warnings.add("The metadata version rises from " + MetadataVersions.finalized(metadata.image()) + " to "
                    + MetadataVersions.finalized(plan.image()) + ". All nodes must run this release or a later one.");
        }
        return new RecoveryReport(
                newest.identity().clusterId(),
                plan.image().recovery().generation(),
                plan.image().nodes().keySet().stream().sorted().toList(),
                plan.image().recovery().lostNodes(),
                newest.nodeId(),
                metadata.image().appliedIndex(),
                time(metadata.modifiedMs()),
                plan.partitions().stream().map(PartitionReport::of).toList(),
                repairs.transactions(),
                repairs.offsets(),
                warnings);
    }

    private static void groups(RecoveryPlan plan, LogRepair.Result repairs, List<String> warnings) {
        List<String> groups = repairs.groupsAtRisk();
        if (!groups.isEmpty()) {
            warnings.add("These groups may resume at older offsets, and read records again: " + named(groups) + ".");
        }
        share(plan, Topic.GROUP_METADATA_TOPIC_NAME)
                .ifPresent(share -> warnings.add("Group offsets: " + share + " did not survive in sync. A group whose"
                        + " offsets are lost starts where auto.offset.reset says."));
        share(plan, Topic.SHARE_GROUP_STATE_TOPIC_NAME)
                .ifPresent(share -> warnings.add("Share groups: " + share + " did not survive in sync. Accepted records"
                        + " may be delivered again. A group whose state is lost gets no records until you reset its"
                        + " offsets."));
        if (plan.image().topic(InternalTopics.REDRIVE).isPresent()
                && plan.partitions().stream().anyMatch(partition -> partition.status() != Status.IN_SYNC)) {
            String ofLetters = LostHistory.isRecorded(plan.image())
                    ? ""
                    : " If a dead-letter topic did not, its new dead letters may count as already redriven, so give its groups a new one.";
            warnings.add("Redrives: if " + InternalTopics.REDRIVE
                    + " did not survive in sync, a redrive may return dead letters a second time." + ofLetters);
        }
    }

    private static void transactions(RecoveryPlan plan, LogRepair.Result repairs, List<String> warnings) {
        if (repairs.transactionalIdCount() > 0) {
            warnings.add("All transactional ids are reset (" + repairs.transactionalIdCount()
                    + "). Restart their producers, so that they call initTransactions() again.");
        }
        boolean isTransactional =
                plan.image().topic(Topic.TRANSACTION_STATE_TOPIC_NAME).isPresent();
        if (isTransactional && plan.partitions().stream().anyMatch(partition -> partition.status() != Status.IN_SYNC)) {
            warnings.add("A committed transaction may survive in some of its partitions only, because not all"
                    + " partitions survived in sync.");
        }
    }

    private static void schemas(RecoveryPlan plan, List<String> warnings) {
        if (plan.image().topic(InternalTopics.SCHEMAS).isEmpty()) return;
        String lost = share(plan, InternalTopics.SCHEMAS).isEmpty()
                ? ""
                : "The schema registry did not survive in sync: import the missing schemas with their old ids. ";
        warnings.add(lost + "New schema ids skip ahead, so that no lost id gets another meaning.");
    }

    /// `trash` is that of the recovered cluster, whose ISRs have only survivors.
    static Optional<String> trash(TrashImage trash) {
        List<TrashedTopic> topics = trash.topics().values().stream()
                .sorted(TrashedTopic.OLDEST_FIRST)
                .toList();
        if (topics.isEmpty()) return Optional.empty();
        List<String> incomplete = topics.stream()
                .filter(topic -> topic.partitions().stream()
                        .anyMatch(state -> state.candidates().isEmpty()))
                .map(TrashedTopic::name)
                .toList();
        String lost = incomplete.isEmpty()
                ? ""
                : " These did not survive in sync, and can be restored only with --force: " + named(incomplete) + ".";
        return Optional.of("Topics in the trash: "
                + named(topics.stream().map(TrashedTopic::name).toList())
                + ". A topic that you restore before the new nodes have joined gets fewer replicas." + lost);
    }

    private static String named(List<String> names) {
        String more = names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "";
        return String.join(", ", names.subList(0, Math.min(MAX_NAMES, names.size()))) + more;
    }

    /// Which partitions of `topic` did not survive in sync; empty if all did.
    private static Optional<String> share(RecoveryPlan plan, String topic) {
        List<RecoveredPartition> all = plan.partitions().stream()
                .filter(one -> one.id().topic().equals(topic))
                .toList();
        long count = all.stream().filter(one -> one.status() != Status.IN_SYNC).count();
        return count == 0 ? Optional.empty() : Optional.of(count + " of the " + all.size() + " partitions of " + topic);
    }

    static Instant time(long epochMs) {
        return Instant.ofEpochSecond(epochMs / 1_000);
    }
}
