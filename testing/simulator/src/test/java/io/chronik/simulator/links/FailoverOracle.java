package io.chronik.simulator.links;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.links.mirror.MirrorFailure;
import io.chronik.metadata.link.Cutover;
import io.chronik.metadata.link.MirrorState;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.client.SimulatedTransaction;
import io.chronik.simulator.oracle.History;
import io.chronik.simulator.oracle.Oracle;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Compares a standby with its source. All groups read the first partition.
///
/// - F1: up to its end, a promoted partition shows what the source had committed there, unless that has removed it.
/// - F2: no group's offset is ahead of the records that its transactions wrote.
/// - F3: no group skips a record. Its offset is not beyond the mirror, nor beyond the source's when the link last
///   copied. A group that the link knows of has an offset, since it could otherwise start at the end.
/// - F4: an offset that the source had deleted when the link last copied is gone.
/// - F5: after a promotion that is not forced, both have the same ends and offsets.
/// - F6: a mirror fails only if its source has removed records.
/// - F7: the standby is promoted, serves its clients, and keeps no transaction open.
final class FailoverOracle {
    private final Site source;
    private final Site standby;
    private final Set<Enum<?>> reached;
    private final Set<SimulatedTransaction> carriedOver = new HashSet<>();

    /// The source's offsets by group, as the standby's present controller has last read them.
    private Map<String, Long> read = Map.of();

    /// The highest that the link has read for its last copy, or since.
    private Map<String, Long> highest = new TreeMap<>();

    /// The standby's after that copy.
    private Map<String, Long> copied = Map.of();

    /// The groups that the link knew of when it began to complete the promotion.
    private Optional<Set<String>> promotedGroups = Optional.empty();

    FailoverOracle(Site source, Site standby, Set<Enum<?>> reached) {
        this.source = source;
        this.standby = standby;
        this.reached = reached;
    }

    void onFailure(MirrorFailure failure) {
        Oracle model = source.cluster().oracle();
        boolean hasRemoved = IntStream.range(0, source.cluster().topics().dataCount())
                .anyMatch(index -> model.startOffset(index) > 0 || model.compactedOffset(index) > 0);
        check(hasRemoved && failure.cause() == MirrorFailure.Cause.EXPIRED, "F6: a mirror fails: %s", failure);
    }

    void onNewController() {
        read = Map.of();
    }

    void onRead(Map<String, Long> offsets) {
        read = offsets;
        offsets.forEach((group, offset) -> highest.merge(group, offset, Math::max));
    }

    /// The link has acted on what it has read. A promotion could follow at once.
    void onCopied() {
        highest = new TreeMap<>(read);
        Map<String, Long> offsets = standby.history().groupOffsets();
        checkNotAhead(offsets);
        copied.forEach((group, before) -> {
            Long now = offsets.get(group);
            if (now == null) reached.add(FailoverCase.OFFSET_DELETED);
            else if (now < before) reached.add(FailoverCase.OFFSET_MOVED_BACK);
        });
        copied = offsets;
    }

    private void checkNotAhead(Map<String, Long> offsets) {
        offsets.forEach((group, offset) -> {
            check(highest.containsKey(group), "F4: %s is deleted, and keeps offset %d", group, offset);
            // It may pass the records that the source has deleted.
            long unprocessed = Math.max(
                    highest.getOrDefault(group, 0L), source.cluster().oracle().startOffset(0));
            long allowed = Math.min(unprocessed, standby.cluster().oracle().committedEndOffset(0));
            check(offset <= allowed, "F3: %s skips from %d to %d", group, allowed, offset);
            checkTransactions(group, offset);
        });
    }

    void onCompleting() {
        if (promotedGroups.isEmpty()) promotedGroups = Optional.of(read.keySet());
    }

    /// Before the standby's clients start. `states` are those of its topics.
    void onPromoted(List<MirrorState.Promoted> states) {
        List<Long> ends = states.stream()
                .map(state -> state.partitions().getFirst().endOffset())
                .toList();
        Map<String, Long> offsets = standby.history().groupOffsets();
        standby.cluster().trace("promoted at %s with %s", ends, offsets);
        source.cluster().digest().add(standby.cluster().digest().hex(), 0);
        for (int index = 0; index < ends.size(); index++)
            checkRecords(index, states.get(index).partitions().getFirst());
        checkNotAhead(offsets);
        Set<String> known = new HashSet<>(read.keySet());
        promotedGroups.ifPresent(known::retainAll);
        check(offsets.keySet().containsAll(known), "F3: of %s, only %s have offsets", known, offsets);
        offsets.forEach((group, offset) -> {
            check(offset <= ends.getFirst(), "F3: %s is at %d, beyond %s", group, offset, ends);
            if (offset < Math.min(read.getOrDefault(group, 0L), ends.getFirst()))
                reached.add(FailoverCase.GROUP_REPEATS_RECORDS);
        });
        boolean isForced = states.getFirst().forced();
        if (!isForced) checkLossless(ends, offsets);
        reached.add(isForced ? FailoverCase.FORCED : FailoverCase.PLANNED);
        standby.inherited().putAll(offsets);
    }

    /// An election during the promotion can bring back copies that an earlier leader had not committed.
    private void checkRecords(int index, Cutover cutover) {
        long endOffset = cutover.endOffset();
        long copiedOffset = standby.cluster().oracle().committedEndOffset(index) - cutover.abortedTransactions();
        var expected = source.history().visibleBelow(index, endOffset);
        var allowed = source.history().visibleBelow(index, Math.max(endOffset, copiedOffset));
        var found = standby.visible(index);
        found.forEach((offset, record) -> check(
                record.equals(allowed.get(offset)),
                "F1: partition %d shows %d, and ends at %d",
                index,
                offset,
                endOffset));
        for (long offset : expected.keySet())
            check(
                    found.containsKey(offset) || source.mayHaveRemoved(index, offset),
                    "F1: partition %d lacks %d",
                    index,
                    offset);
    }

    /// A transaction has processed the records from its predecessor's offset to its own.
    private void checkTransactions(String group, long offset) {
        Cluster cluster = source.cluster();
        List<SimulatedTransaction> committed = source
                .history()
                .parts(cluster.topics().indexOfGroup(group))
                .stream()
                .filter(part -> part.commitOffset() != History.OPEN)
                .flatMap(part -> part.transaction().stream())
                .filter(transaction -> transaction.group().equals(group))
                .toList();
        long fromOffset = Math.max(
                source.inherited().getOrDefault(group, 0L), cluster.oracle().startOffset(0));
        for (SimulatedTransaction transaction : committed) {
            if (fromOffset >= offset) return;
            if (transaction.offset() <= fromOffset) continue;
            fromOffset = transaction.offset();
            if (!carriedOver.add(transaction)) continue;
            for (int index = 0; index < cluster.topics().dataCount(); index++) checkOutput(transaction, index, offset);
            reached.add(FailoverCase.TRANSACTION_CARRIED_OVER);
        }
    }

    private void checkOutput(SimulatedTransaction transaction, int index, long groupOffset) {
        Set<Long> found = standby.visible(index).keySet();
        for (History.Part part : source.history().parts(index)) {
            if (!part.transaction().equals(Optional.of(transaction))) continue;
            for (long offset : part.offsets())
                check(
                        found.contains(offset) || source.mayHaveRemoved(index, offset),
                        "F2: %s is at %d, and partition %d lacks %d of %s",
                        transaction.group(),
                        groupOffset,
                        index,
                        offset,
                        transaction);
        }
    }

    private void checkLossless(List<Long> ends, Map<String, Long> offsets) {
        for (int index = 0; index < ends.size(); index++) {
            long endOffset = source.cluster().oracle().committedEndOffset(index);
            check(
                    ends.get(index) == endOffset,
                    "F5: partition %d ends at %d instead of %d",
                    index,
                    ends.get(index),
                    endOffset);
        }
        Map<String, Long> expected = source.history().groupOffsets();
        expected.replaceAll((_, offset) -> Math.min(offset, ends.getFirst()));
        check(offsets.equals(expected), "F5: the groups have %s instead of %s", offsets, expected);
    }
}
