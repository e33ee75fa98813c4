package io.chronik.links.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.links.offsets.OffsetCopy.Usage;
import io.chronik.metadata.link.CopiedOffset;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OffsetCopyTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            # case,                                    target, local, agreed, usage,   promoted, expected
            a new group,                               5,       ,      ,      NEVER,   false,    COMMIT
            the source moves on,                       9,      5,     5,      NEVER,   false,    COMMIT
            the source is reset,                       2,      5,     5,      NEVER,   false,    COMMIT
            a newer commit here,                       6,      8,     5,      NEVER,   false,    KEEP
            a reset here,                              9,      1,     5,      NEVER,   false,    KEEP
            forwards without a record,                 9,      5,      ,      NEVER,   false,    COMMIT
            backwards without a record,                2,      5,      ,      NEVER,   false,    COMMIT
            agreement is noticed without a record,     5,      5,      ,      NEVER,   false,    IN_SYNC
            a consumer drains the source late,         9,      5,     5,      NEVER,   true,     COMMIT
            a group was deleted after the promotion,   9,       ,     5,      NEVER,   true,     KEEP
            an offset of unknown origin when promoted, 9,      5,      ,      NEVER,   true,     KEEP
            a group with members,                      9,       ,      ,      NOW,     false,    KEEP
            a group that has moved,                    9,      5,      ,      EARLIER, false,    KEEP
            a fail-back begins,                        5,       ,      ,      EARLIER, false,    COMMIT
            a fail-back continues,                     9,      5,     5,      EARLIER, false,    COMMIT
            """)
    void anOffsetIsReplacedOnlyIfItCameFromTheSource(
            String name,
            long target,
            @Nullable Long local,
            @Nullable Long agreed,
            Usage usage,
            boolean promoted,
            OffsetCopy expected) {
        OffsetAndMetadata here = local == null ? null : new OffsetAndMetadata(local);
        CopiedOffset last = agreed == null ? null : new CopiedOffset(agreed, agreed, usage == Usage.EARLIER);

        assertThat(OffsetCopy.decide(target, here, last, usage, promoted))
                .as(name)
                .isEqualTo(expected);
    }

    @Test
    void aGroupThatHasJoinedOrCommittedHereKeepsEvenAnUnchangedOffset() {
        CopiedOffset last = new CopiedOffset(5, 5, false);
        OffsetAndMetadata ofConsumer = new OffsetAndMetadata(5, Optional.of(0), "");

        assertThat(OffsetCopy.decide(9, new OffsetAndMetadata(5), last, Usage.EARLIER, false))
                .isEqualTo(OffsetCopy.KEEP);
        assertThat(OffsetCopy.decide(9, ofConsumer, last, Usage.NEVER, false)).isEqualTo(OffsetCopy.KEEP);
    }
}
