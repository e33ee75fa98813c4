package io.chronik.simulator.oracle;

import io.chronik.log.read.LogView;
import io.chronik.replication.PartitionView;
import io.chronik.simulator.Replica;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Judges a partition after unclean elections, which may have lost any earlier record.
///
/// - W4: at rest, every replica has the leader's epochs, and gives a `read_committed` consumer the same records.
/// - W5: a batch that was acknowledged after the last such election is in the log, unless it was deleted afterwards.
///   A retry can also be acknowledged for an older batch, which other replicas may have deleted before the election.
final class UncleanHistory {
    /// By offset, the leader epoch in which its batch was written.
    private final Map<Long, Integer> acked = new TreeMap<>();

    private long deletedOffset;
    private int firstEpoch = Integer.MAX_VALUE;

    void onElection() {
        acked.clear();
        deletedOffset = 0;
        firstEpoch = Integer.MAX_VALUE;
    }

    /// `leader` knows of the last election.
    void onLeading(PartitionView leader) {
        deletedOffset = Math.max(deletedOffset, leader.log().startOffset());
        firstEpoch = Math.min(firstEpoch, leader.leaderEpoch());
    }

    void onAck(PartitionView leader, long baseOffset) {
        leader.log().epochAt(baseOffset).ifPresent(epoch -> acked.put(baseOffset, epoch));
    }

    /// Below `compactedOffset`, only the latest value of each key counts.
    void check(PartitionView leader, List<Replica> replicas, long compactedOffset) {
        for (Replica replica : replicas) {
            PartitionView view = replica.partition().view();
            acked.forEach((offset, epoch) -> Oracle.check(
                    offset < deletedOffset
                            || (epoch < firstEpoch && offset < view.log().startOffset())
                            || (offset >= view.log().startOffset() && offset < firstKnownOffset(view))
                            || view.log().epochAt(offset).orElse(-1) == epoch,
                    "W5: %s lacks the acknowledged batch of epoch %d at %d",
                    replica,
                    epoch,
                    offset));
            long from = Math.max(firstKnownOffset(view), firstKnownOffset(leader));
            long to = Math.min(view.lastStableOffset(), leader.lastStableOffset());
            if (from >= to) continue;
            List<?> own = contents(view, from, to, compactedOffset);
            List<?> leaders = contents(leader, from, to, compactedOffset);
            Oracle.check(own.equals(leaders), "W4: %s has %s, and its leader %s", replica, own, leaders);
        }
    }

    /// As in W1, a log may know no epoch before its first batch.
    private static long firstKnownOffset(PartitionView view) {
        LogView log = view.log();
        var starts = log.epochs().from(log.startOffset()).starts();
        return starts.isEmpty() ? log.startOffset() : starts.getFirst().startOffset();
    }

    private static List<?> contents(PartitionView view, long from, long to, long compactedOffset) {
        LogView log = view.log();
        CommittedReader reader = new CommittedReader(log, from, to);
        Map<ByteBuffer, String> latest = new HashMap<>();
        Set<String> records = new TreeSet<>();
        for (Batch batch : Oracle.read(log, from, to)) {
            if (!reader.accepts(batch)) continue;
            for (var record : Oracle.records(log, batch).firstBatch()) {
                if (record.offset() < from) continue;
                String name = record.offset() + "/" + batch.epoch() + "/" + Objects.hashCode(record.value());
                latest.compute(record.key(), (_, _) -> record.hasValue() ? name : null);
                if (record.offset() >= compactedOffset) records.add(name);
            }
        }
        records.addAll(latest.values());
        return List.of(view.lastStableOffset(), log.epochs().from(from).before(log.endOffset()), records);
    }
}
