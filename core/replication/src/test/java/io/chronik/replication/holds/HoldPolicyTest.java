package io.chronik.replication.holds;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class HoldPolicyTest {
    private static final Deletion EXPIRED = Deletion.of(Deleter.LOCAL_RETENTION, 10, 100);
    private static final Hold DELAYED =
            Hold.from(HoldKind.DELAYED_JOBS, "workers", 40).until(1_000);
    private static final Hold UPLOAD = Hold.from(HoldKind.PENDING_UPLOAD, "backup", 20);

    @ParameterizedTest
    @CsvSource({
        "LOCAL_RETENTION, NONE, 1000, 20, 0",
        "LOCAL_RETENTION, NONE, 1001, 20, 0",
        "LOCAL_RETENTION, FILLING, 1000, 40, 1",
        "LOCAL_RETENTION, FILLING, 1001, 100, 2",
        "LOCAL_RETENTION, FULL, 1000, 100, 2",
        "COMPACTION, FILLING, 1000, 40, 1",
        "STORE_RETENTION, FULL, 1000, 40, 0",
        "STORE_RETENTION, NONE, 1001, 100, 1",
        "DISK_RELIEF, FULL, 1001, 20, 0",
        "COLLECTOR, NONE, 1000, 100, 0"
    })
    void theLowestHoldWithinItsBoundsDecides(
            Deleter deleter, Pressure pressure, long nowMs, long endOffset, int yieldedCount) {
        Clearance clearance =
                HoldPolicy.decide(Deletion.of(deleter, 10, 100), List.of(DELAYED, UPLOAD), pressure, nowMs);

        assertThat(clearance.endOffset()).isEqualTo(endOffset);
        assertThat(clearance.yielded()).hasSize(yieldedCount);
    }

    @ParameterizedTest
    @EnumSource
    void unknownKeepsEverythingFromEveryDeleter(Deleter deleter) {
        List<Hold> unknown = List.of(Hold.unknown("queues").stalledSince(0));

        assertThat(HoldPolicy.decide(Deletion.of(deleter, 10, 100), unknown, Pressure.FILLING, Long.MAX_VALUE)
                        .endOffset())
                .isEqualTo(10);
    }

    @Test
    void aHoldOnOtherRecordsStopsNothing() {
        List<Hold> holds = List.of(
                new Hold(HoldKind.FAILED_JOBS, "g", 5, 10, Hold.NO_DEADLINE), Hold.from(HoldKind.QUERY, "q", 100));

        assertThat(HoldPolicy.decide(EXPIRED, holds, Pressure.NONE, 0))
                .isEqualTo(new Clearance(100, List.of(), List.of()));
    }

    @ParameterizedTest
    @CsvSource({"0, 9, NONE", "300, 700, NONE", "240, 100, NONE", "240, 120, FILLING", "0, 99, FILLING", "99, 100, FULL"
    })
    void onlyHoldsThatFillTheDiskAreUnderPressure(long usableBytes, long heldBytes, Pressure expected) {
        assertThat(Pressure.of(1_000, usableBytes, heldBytes)).isEqualTo(expected);
    }
}
