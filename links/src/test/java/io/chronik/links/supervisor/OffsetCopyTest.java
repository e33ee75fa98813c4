package io.chronik.links.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OffsetCopyTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            # case,                                     target, local, epoch, lastSynced, promoted, expected
            a new group,                                5,       ,      ,      ,          false,    COMMIT
            the source moves on,                        9,      5,      ,     5,          false,    COMMIT
            the source is reset,                        2,      5,      ,     5,          false,    COMMIT
            a newer commit here,                        6,      8,      ,     5,          false,    KEEP
            a reset here,                               9,      1,      ,     5,          false,    KEEP
            a consumer without a group has committed,   9,      5,     0,     5,          false,    KEEP
            forwards after a failover,                  9,      5,      ,      ,          false,    COMMIT
            never backwards after a failover,           2,      5,      ,      ,          false,    KEEP
            agreement is noticed after a failover,      5,      5,      ,      ,          false,    IN_SYNC
            a consumer drains the source late,          9,      5,      ,     5,          true,     COMMIT
            a group was deleted after the promotion,    9,       ,      ,     5,          true,     KEEP
            an offset of unknown origin when promoted,  9,      5,      ,      ,          true,     KEEP
            """)
    void anOffsetIsReplacedOnlyIfItCameFromTheSource(
            String name,
            long target,
            @Nullable Long local,
            @Nullable Integer epoch,
            @Nullable Long lastSynced,
            boolean promoted,
            OffsetCopy expected) {
        OffsetAndMetadata here = local == null ? null : new OffsetAndMetadata(local, Optional.ofNullable(epoch), "");

        assertThat(OffsetCopy.decide(target, here, lastSynced, promoted)).as(name).isEqualTo(expected);
    }
}
