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
/// pass therefore waits for the next one. With order per key, the partition is read twice: first for its
/// [RepeatedFailures]. If those are too many, that is done in several rounds, each for later jobs.
public final class Redrive {
    private static final Cap READ_BYTES = Cap.of("redrive.read.bytes", 256 << 10, 1);
    private static final Cap MAX_RECORDS_PER_STEP = Cap.of("redrive.step.records", 100_000, 1);
    private static final int SURVEYED_KEYS = 65_521;

    /// Where a pass continues.
    ///
    /// @param endOffset negative before the partition's turn
    /// @param firstJobOffset with `lastJobOffset`, the original offsets of the letters that this round returns
    public record Cursor(int partition, long offset, long endOffset, long firstJobOffset, long lastJobOffset) {
        public static final Cursor START = new Cursor(0, 0, -1);

        /// A cursor in the first round.
        public Cursor(int partition, long offset, long endOffset) {
            this(partition, offset, endOffset, 0, Long.MAX_VALUE);
        }

        private Cursor at(long otherOffset) {
            return new Cursor(partition, otherOffset, endOffset, firstJobOffset, lastJobOffset);
        }
    }

    /// @param next empty at the end of the pass
    public record Step(RedriveCounts counts, Optional<Cursor> next) {}

    /// What the copies of one dead letter have in common.
    ///
    /// @param origin only for a letter without content, which nothing else tells from that of a lost record
    record Identity(
            TopicPartition source,
            long offset,
            int redriveCount,
            long timestampMs,
            int contentHash,
            Optional<DeadLetter.Origin> origin) {}

    /// A record of the dead-letter topic. With a `letter`, its kind is up to the node.
    record Seen(long offset, Kind kind, @Nullable Identity letter, int keyHash) {
        Seen(long offset, Kind kind) {
            this(offset, kind, null, 0);
        }

        Identity job() {
            return Objects.requireNonNull(letter);
        }
    }

    /// What a pass has learned so far.
    static final class Memory {
        private final FingerprintSet returned = new FingerprintSet();
        private RepeatedFailures repeated = new RepeatedFailures(new Cursor(-1, 0, -1));

        long sizeBytes() {
            return returned.sizeBytes() + repeated.sizeBytes();
        }
    }

    private final RedriveCluster cluster;
    private final String group;
    private final RedriveFilter filter;
    private final boolean dryRun;
    final Memory memory;

    public Redrive(RedriveCluster cluster, String group, RedriveFilter filter, boolean dryRun) {
        this(cluster, group, filter, dryRun, new Memory());
    }

    Redrive(RedriveCluster cluster, String group, RedriveFilter filter, boolean dryRun, Memory memory) {
        this.memory = memory;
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
        Cursor from = new Cursor(at.partition(), at.offset(), endOffset, at.firstJobOffset(), at.lastJobOffset());
        if (!memory.repeated.isOf(from)) memory.repeated = survey(topic, from);
        List<Kind> kinds = new ArrayList<>();
        Cursor next = after(from, at.offset() >= endOffset ? endOffset : advance(topic, from, limit, kinds));
        return new Step(
                RedriveCounts.of(kinds), Optional.of(next).filter(_ -> next.partition() < topic.partitionCount()));
    }

    /// The cursor at `offset`, or at the partition's end that of the next round or partition.
    private Cursor after(Cursor from, long offset) {
        long lastJobOffset = memory.repeated.lastJobOffset();
        if (offset < from.endOffset())
            return new Cursor(from.partition(), offset, from.endOffset(), from.firstJobOffset(), lastJobOffset);
        return lastJobOffset == Long.MAX_VALUE
                ? new Cursor(from.partition() + 1, 0, -1)
                : new Cursor(from.partition(), 0, from.endOffset(), lastJobOffset + 1, Long.MAX_VALUE);
    }

    private RepeatedFailures survey(RedriveCluster.DeadLetterTopic topic, Cursor from) {
        RepeatedFailures found = new RepeatedFailures(from);
        if (dryRun || !cluster.mayOrderKeys(group)) return found;
        // By a hash of partition and key. A collision only adds letters that are in their place.
        long[] highestOffsets = new long[SURVEYED_KEYS];
        for (long offset = from.offset(); offset < from.endOffset(); ) {
            Scan scan = new Scan(topic, from.at(offset), new RepeatedFailures(from));
            for (Seen seen : scan.seen) {
                if (seen.letter == null) continue;
                int slot = Math.floorMod(Objects.hash(seen.letter.source, seen.keyHash), SURVEYED_KEYS);
                if (seen.letter.redriveCount > 0 || seen.letter.offset < highestOffsets[slot]) found.add(seen);
                highestOffsets[slot] = Math.max(highestOffsets[slot], seen.letter.offset);
            }
            offset = scan.nextOffset;
        }
        return found;
    }

    /// Returns the offset to continue at, and adds the kinds of the records that it has decided.
    private long advance(RedriveCluster.DeadLetterTopic topic, Cursor at, int limit, List<Kind> kinds) {
        Scan scan = new Scan(topic, at, memory.repeated);
        memory.returned.reserve(scan.letters.size());
        var request = new RedriveRequest(
                group,
                topic.name(),
                topic.id(),
                at.partition(),
                Math.max(0, scan.startOffset),
                scan.letters,
                limit,
                dryRun);
        Iterator<RedriveResponse.Outcome> outcomes = scan.letters.isEmpty()
                ? List.<RedriveResponse.Outcome>of().iterator()
                : cluster.send(request).outcomes().iterator();
        for (Seen seen : scan.seen) {
            if (seen.letter() == null) kinds.add(seen.kind());
            else if (outcomes.hasNext()) kinds.add(onOutcome(seen, outcomes.next()));
            else
                return scan.seen.stream()
                        .skip(kinds.size())
                        .mapToLong(Seen::offset)
                        .reduce(scan.nextOffset, Math::min);
        }
        return scan.nextOffset;
    }

    private Kind onOutcome(Seen letter, RedriveResponse.Outcome outcome) {
        memory.repeated.onDecided(letter);
        return switch (outcome) {
            case RETURNED -> {
                memory.returned.add(letter.job().toString());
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
        private final Set<Long> offered = new HashSet<>();
        private final RepeatedFailures repeated;
        private final long endOffset;
        private long startOffset;
        private long nextOffset;

        Scan(RedriveCluster.DeadLetterTopic topic, Cursor at, RepeatedFailures repeated) {
            this.nextOffset = at.offset();
            this.endOffset = at.endOffset();
            this.repeated = repeated;
            read(cluster.read(at.partition(), at.offset(), READ_BYTES.value()));
            if (nextOffset == at.offset() && seen.isEmpty()) {
                String message = "the leader of " + topic.name() + "-" + at.partition() + " does not serve offset "
                        + at.offset() + " yet";
                throw new Failure(message, new OffsetNotAvailableException(message));
            }
        }

        private void read(PartitionSource.Chunk chunk) {
            startOffset = chunk.startOffset();
            nextOffset = Math.max(nextOffset, startOffset);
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
            Seen unavailable = new Seen(offset, Kind.UNAVAILABLE);
            if (repeated.covers(unavailable)) seen.add(unavailable);
            nextOffset = offset + 1;
        }

        /// Returns false if the step ends before `record`.
        private boolean add(Record record) {
            if (record.offset() < nextOffset) return true;
            nextOffset = record.offset();
            if (record.offset() >= endOffset || MAX_RECORDS_PER_STEP.isReachedBy(seen.size())) return false;
            if (!repeated.isDecided(record.offset()) && !offer(classify(record))) return false;
            nextOffset++;
            return true;
        }

        private boolean offer(Seen found) {
            if (!repeated.covers(found)) return true;
            if (found.letter() == null) return seen.add(found);
            for (Seen earlier : repeated.before(found))
                if (earlier.offset() > found.offset() && !request(earlier)) return false;
            return request(found);
        }

        /// Returns false if the letter must wait for the next request.
        private boolean request(Seen found) {
            if (!offered.add(found.offset())) return true;
            // Whether a second copy is a duplicate depends on what the node says about the first.
            Identity job = found.job();
            boolean isDuplicate = memory.returned.contains(job.toString());
            if (letters.size() == RedriveRequest.MAX_LETTERS || (!isDuplicate && !undecided.add(job))) return false;
            letters.add(new RedriveRequest.Letter(
                    found.offset(), job.source().topic(), job.source().partition(), isDuplicate));
            return seen.add(found);
        }
    }

    private Seen classify(Record record) {
        DeadLetter letter = DeadLetter.of(record).orElse(null);
        if (letter == null || !letter.group().equals(group)) return new Seen(record.offset(), Kind.OTHER);
        if (!filter.matches(letter, record)) return new Seen(record.offset(), Kind.FILTERED_OUT);
        OptionalLong sourceStart = cluster.startOffset(letter.source());
        if (sourceStart.isEmpty() || (!letter.isCopy() && letter.offset() < sourceStart.getAsLong()))
            return new Seen(record.offset(), Kind.UNAVAILABLE);
        return new Seen(
                record.offset(),
                Kind.REDRIVEN,
                new Identity(
                        letter.source(),
                        letter.offset(),
                        letter.redriveCount(),
                        letter.timestampMs(),
                        Objects.hash(record.key(), record.value()),
                        letter.origin().filter(_ -> !letter.isCopy())),
                Objects.hashCode(record.key()));
    }
}
