package io.chronik.log.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.TestSettings;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.config.LogSettings;
import io.chronik.log.producer.ProducerEntry.Batch;
import io.chronik.log.producer.RejectedBatches.Rejections;
import io.chronik.log.producer.VerifiedTransactions.Verification;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SequenceCheckTest {
    private static final long ID = 7;
    private static final short EPOCH = 1;
    private static final long WRITTEN_MS = 1_000;
    private static final long NOW_MS = 1_000_000;

    /// The columns are the producer's state, the epoch and sequence number that it sends, other facts, and the
    /// verdict.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # A producer that the log does not know
            unknown    | 1 | 0 |                          | Append[]
            unknown    | 1 | 5 |                          | UNKNOWN_PREDECESSOR
            unknown    | 1 | 5 | incomplete               | Append[]
            unknown    | 1 | 5 | rejected-5               | Append[]
            unknown    | 1 | 6 | rejected-5 incomplete    | BEHIND_REJECTED
            unknown    | 1 | 5 | dropped incomplete       | MAY_BE_BEHIND_REJECTED
            unknown    | 1 | 0 | evicted                  | MAY_BE_EVICTED
            unknown    | 1 | 0 | evicted txn verified     | Append[]
            # Sequence numbers and epochs
            idempotent | 1 | 5 |                          | Append[]
            idempotent | 1 | 3 |                          | Duplicate of 3
            idempotent | 1 | 1 |                          | OutOfOrder[expectedSequence=5]
            idempotent | 1 | 1 | dropped compacted        | OutOfOrder[expectedSequence=5]
            idempotent | 1 | 6 |                          | OutOfOrder[expectedSequence=5]
            idempotent | 1 | 6 | rejected-5               | BEHIND_REJECTED
            idempotent | 1 | 5 | rejected-3               | Append[]
            idempotent | 1 | 6 | dropped                  | MAY_BE_BEHIND_REJECTED
            idempotent | 1 | 6 | compacted incomplete     | UNKNOWN_PREDECESSOR
            idempotent | 1 | 6 | compacted rejected-6     | Append[]
            idempotent | 0 | 3 |                          | Fenced[currentEpoch=1]
            idempotent | 2 | 0 |                          | Append[]
            idempotent | 2 | 3 |                          | OutOfOrder[expectedSequence=0]
            # Transactions
            unknown    | 1 | 0 | txn                      | NOT_VERIFIED
            open       | 1 | 5 | txn                      | Append[]
            open       | 1 | 4 | txn                      | Duplicate of 4
            open       | 1 | 5 |                          | NOT_TRANSACTIONAL
            open       | 1 | 6 | txn compacted            | OutOfOrder[expectedSequence=5]
            open       | 2 | 0 | txn verified             | EARLIER_IS_OPEN
            ended      | 1 | 4 | txn                      | NOT_VERIFIED
            ended      | 1 | 4 | txn verified             | REUSED_SEQUENCE
            ended      | 1 | 5 | txn verified             | Append[]
            ended      | 1 | 5 | txn verified rejected-3  | BEHIND_REJECTED
            bumped     | 1 | 5 | txn verified             | Fenced[currentEpoch=2]
            bumped     | 2 | 5 | txn verified             | UNKNOWN_PREDECESSOR
            bumped     | 2 | 5 | txn verified own-epoch   | OutOfOrder[expectedSequence=0]
            # Batches that an operator has skipped
            idempotent | 1 | 6 | gap                      | UNKNOWN_PREDECESSOR
            idempotent | 1 | 6 | gap rejected-6           | Append[]
            idempotent | 1 | 7 | gap                      | OutOfOrder[expectedSequence=5]
            skipped-3  | 2 | 0 | newer                    | MAY_REPEAT_RECORDS
            skipped-3  | 2 | 0 | next-day                 | MAY_REPEAT_RECORDS
            skipped-3  | 2 | 0 | next-day newer           | Append[]
            skipped-3  | 1 | 3 |                          | AWAITS_SKIPPED
            skipped-3  | 1 | 4 | rejected-3               | AWAITS_SKIPPED
            skipped-3  | 1 | 5 | rejected-3               | AWAITS_SKIPPED
            skipped-3  | 1 | 4 | rejected-4               | Duplicate of 4
            skipped-3  | 2 | 0 |                          | MAY_REPEAT_RECORDS
            skipped-3  | 2 | 0 | txn verified             | Append[]
            """)
    void aBatchGetsItsVerdict(String producer, short epoch, int sequence, @Nullable String others, String expected) {
        // Given
        List<String> facts = others == null ? List.of() : List.of(others.split(" "));
        long timestampMs = facts.contains("newer") ? WRITTEN_MS + 1 : WRITTEN_MS;
        var sent = new SentBatch(ID, epoch, sequence, sequence, facts.contains("txn"), timestampMs, timestampMs);
        var verification = facts.contains("verified") ? new Verification(epoch, facts.contains("own-epoch")) : null;

        // When
        SequenceVerdict verdict =
                new SequenceCheck(sent, rejections(facts), verification, log(facts)).decide(state(producer));

        // Then
        assertThat(
                        verdict instanceof SequenceVerdict.Duplicate(Batch original)
                                ? "Duplicate of " + original.firstSequence()
                                : verdict.toString())
                .isEqualTo(expected);
    }

    private static @Nullable ProducerEntry state(String name) {
        return switch (name) {
            case "unknown" -> null;
            case "idempotent" -> withSequences2To4(false);
            case "skipped-3" -> withSequences2To4(false).without(batch -> batch.firstSequence() == 3);
            case "open" -> withSequences2To4(true);
            case "ended" -> withSequences2To4(true).ended(new EndMarker(ID, EPOCH, 0, true), 5, NOW_MS);
            case "bumped" -> withSequences2To4(true).ended(new EndMarker(ID, (short) 2, 0, true), 5, NOW_MS);
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static ProducerEntry withSequences2To4(boolean transactional) {
        ProducerEntry entry = ProducerEntry.of(ID, EPOCH);
        for (int i = 2; i <= 4; i++)
            entry = entry.with(EPOCH, new Batch(i, i, i, i, WRITTEN_MS), transactional, NOW_MS);
        return entry;
    }

    private static Rejections rejections(List<String> facts) {
        for (int sequence = 0; sequence < 10; sequence++)
            if (facts.contains("rejected-" + sequence)) return new Rejections.Round(EPOCH, sequence, sequence);
        return facts.contains("dropped") ? new Rejections.Unknown() : new Rejections.None();
    }

    private static SequenceCheck.LogFacts log(List<String> facts) {
        LogSettings settings =
                facts.contains("compacted") ? TestSettings.compacted(2_000) : TestSettings.segmentBytes(2_000);
        return new SequenceCheck.LogFacts(
                settings,
                facts.contains("gap") ? SkippedGaps.NONE.with(5, 5, NOW_MS) : SkippedGaps.NONE,
                facts.contains("evicted") ? new EvictedProducers(ID, NOW_MS) : EvictedProducers.NONE,
                () -> !facts.contains("incomplete"),
                facts.contains("next-day") ? NOW_MS + 86_400_000 : NOW_MS);
    }
}
