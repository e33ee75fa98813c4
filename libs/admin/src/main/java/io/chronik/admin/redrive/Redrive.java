package io.chronik.admin.redrive;

import io.chronik.admin.record.BatchDecoder;
import io.chronik.admin.record.PartitionSource;
import io.chronik.admin.redrive.RedriveCounts.Kind;
import io.chronik.base.Cap;
import io.chronik.protocol.Failure;
import io.chronik.protocol.deadletter.DeadLetter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.OffsetNotAvailableException;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// One pass over a dead-letter topic, which returns the matching dead letters of one group. The nodes know which
/// ones were returned before, so a pass that was interrupted is simply started again. Not thread-safe.
///
/// Each partition is read up to the end offset that it had when its turn began. A record that fails again during the
/// pass therefore waits for the next one.
public final class Redrive {
    private static final Cap READ_BYTES = Cap.of("redrive.read.bytes", 256 << 10, 1);
    private static final Cap MAX_RECORDS_PER_STEP = Cap.of("redrive.step.records", 100_000, 1);

    /// Where a pass continues.
    ///
    /// @param endOffset negative before the partition's turn
    public record Cursor(int partition, long offset, long endOffset) {
        public static final Cursor START = new Cursor(0, 0, -1);
    }

    /// @param next empty at the end of the pass
    public record Step(RedriveCounts counts, Optional<Cursor> next) {}

    /// What the copies of one dead letter have in common.
    ///
    /// @param origin only for a letter without content, which nothing else tells from that of a lost record
    private record Identity(
            TopicPartition source,
            long offset,
            int redriveCount,
            long timestampMs,
            int contentHash,
            Optional<DeadLetter.Origin> origin) {}

    /// A record of the dead-letter topic. With a `letter`, its kind is up to the node.
    private record Seen(long offset, Kind kind, @Nullable Identity letter) {}

    private final RedriveCluster cluster;
    private final String group;
    private final RedriveFilter filter;
    private final boolean dryRun;
    final FingerprintSet returned;

    public Redrive(RedriveCluster cluster, String group, RedriveFilter filter, boolean dryRun) {
        this(cluster, group, filter, dryRun, new FingerprintSet());
    }

    Redrive(RedriveCluster cluster, String group, RedriveFilter filter, boolean dryRun, FingerprintSet returned) {
        this.returned = returned;
        this.cluster = cluster;
        this.group = group;
        this.filter = filter;
        this.dryRun = dryRun;
    }

    /// Reads a piece of the topic, and returns at most `limit` dead letters. A step that fails can be repeated.
    public Step step(Cursor at, int limit) {
        RedriveCluster.DeadLetterTopic topic = cluster.deadLetterTopic();
        if (at.partition() >= topic.partitionCount()) return new Step(RedriveCounts.NONE, Optional.empty());
        long endOffset = at.endOffset() < 0 ? cluster.endOffset(at.partition()) : at.endOffset();
        List<Kind> kinds = new ArrayList<>();
        long offset = at.offset() >= endOffset
                ? endOffset
                : advance(topic, new Cursor(at.partition(), at.offset(), endOffset), limit, kinds);
        Cursor next = offset < endOffset
                ? new Cursor(at.partition(), offset, endOffset)
                : new Cursor(at.partition() + 1, 0, -1);
        return new Step(
                RedriveCounts.of(kinds), Optional.of(next).filter(_ -> next.partition() < topic.partitionCount()));
    }

    /// Returns the offset to continue at, and adds the kinds of the records before it.
    private long advance(RedriveCluster.DeadLetterTopic topic, Cursor at, int limit, List<Kind> kinds) {
        PartitionSource.Chunk chunk = cluster.read(at.partition(), at.offset(), READ_BYTES.value());
        long fromOffset = Math.max(at.offset(), chunk.startOffset());
        Scan scan = new Scan(fromOffset, at.endOffset());
        scan.read(chunk);
        if (scan.nextOffset == at.offset()) {
            String message = "the leader of " + topic.name() + "-" + at.partition() + " does not serve offset "
                    + at.offset() + " yet";
            throw new Failure(message, new OffsetNotAvailableException(message));
        }
        returned.reserve(scan.letters.size());
        var request = new RedriveRequest(
                group,
                topic.name(),
                topic.id(),
                at.partition(),
                Math.max(0, chunk.startOffset()),
                scan.letters,
                limit,
                dryRun);
        Iterator<RedriveResponse.Outcome> outcomes = scan.letters.isEmpty()
                ? List.<RedriveResponse.Outcome>of().iterator()
                : cluster.send(request).outcomes().iterator();
        for (Seen seen : scan.seen) {
            if (seen.letter() == null) kinds.add(seen.kind());
            else if (outcomes.hasNext()) kinds.add(onOutcome(seen.letter(), outcomes.next()));
            else return seen.offset();
        }
        return scan.nextOffset;
    }

    private Kind onOutcome(Identity letter, RedriveResponse.Outcome outcome) {
        return switch (outcome) {
            case RETURNED -> {
                returned.add(letter.toString());
                yield Kind.REDRIVEN;
            }
            case RETURNED_BEFORE -> Kind.ALREADY_REDRIVEN;
            case DUPLICATE -> Kind.DUPLICATE;
        };
    }

    /// The records of one chunk, up to what fits into one request.
    private final class Scan {
        private final List<Seen> seen = new ArrayList<>();
        private final List<RedriveRequest.Letter> letters = new ArrayList<>();
        private final Set<Identity> undecided = new HashSet<>();
        private final long endOffset;
        private long nextOffset;

        Scan(long fromOffset, long endOffset) {
            this.nextOffset = fromOffset;
            this.endOffset = endOffset;
        }

        void read(PartitionSource.Chunk chunk) {
            try {
                for (RecordBatch batch : chunk.batches().batches()) {
                    if (!BatchDecoder.forEach(batch, this::add, this::addTooLarge)) return;
                    nextOffset = Math.max(nextOffset, batch.nextOffset());
                }
                if (nextOffset < endOffset && chunk.batches().sizeInBytes() > 0) READ_BYTES.noteReached();
            } catch (KafkaException e) {
                throw new Failure("cannot read the dead-letter topic: " + e.getMessage());
            }
        }

        private void addTooLarge(long offset) {
            if (offset < nextOffset || offset >= endOffset) return;
            seen.add(new Seen(offset, Kind.UNAVAILABLE, null));
            nextOffset = offset + 1;
        }

        /// Returns false if the step ends before `record`.
        private boolean add(Record record) {
            if (record.offset() < nextOffset) return true;
            nextOffset = record.offset();
            boolean isFull =
                    letters.size() == RedriveRequest.MAX_LETTERS || MAX_RECORDS_PER_STEP.isReachedBy(seen.size());
            if (record.offset() >= endOffset || isFull) return false;
            Seen found = classify(record);
            Identity letter = found.letter();
            if (letter != null) {
                // Whether a second copy is a duplicate depends on what the node says about the first.
                boolean isDuplicate = returned.contains(letter.toString());
                if (!isDuplicate && !undecided.add(letter)) return false;
                letters.add(new RedriveRequest.Letter(
                        record.offset(),
                        letter.source().topic(),
                        letter.source().partition(),
                        isDuplicate));
            }
            seen.add(found);
            nextOffset++;
            return true;
        }
    }

    private Seen classify(Record record) {
        DeadLetter letter = DeadLetter.of(record).orElse(null);
        if (letter == null || !letter.group().equals(group)) return new Seen(record.offset(), Kind.OTHER, null);
        if (!filter.matches(letter, record)) return new Seen(record.offset(), Kind.FILTERED_OUT, null);
        OptionalLong sourceStart = cluster.startOffset(letter.source());
        if (sourceStart.isEmpty() || (!letter.isCopy() && letter.offset() < sourceStart.getAsLong()))
            return new Seen(record.offset(), Kind.UNAVAILABLE, null);
        return new Seen(
                record.offset(),
                Kind.REDRIVEN,
                new Identity(
                        letter.source(),
                        letter.offset(),
                        letter.redriveCount(),
                        letter.timestampMs(),
                        Objects.hash(record.key(), record.value()),
                        letter.origin().filter(_ -> !letter.isCopy())));
    }
}
