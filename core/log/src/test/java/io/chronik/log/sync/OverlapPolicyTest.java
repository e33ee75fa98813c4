package io.chronik.log.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverlapPolicyTest {
    @ParameterizedTest
    @CsvSource({"0.1, 100000, 1", "1, 16000, 4", "1, 2500, 3", "3, 500, 1"})
    void asManyWritesOverlapAsASlowDiskTakesWithoutQueueingThem(double writeMs, int iops, int expected) {
        OverlapPolicy policy = new OverlapPolicy();
        Map<Integer, Integer> uses = new TreeMap<>();

        for (int i = 0; i < 50_000; i++) {
            uses.merge(policy.writes(), 1, Integer::sum);
            policy.onWritten((long) Math.max(writeMs * 1e6, policy.writes() * 1e9 / iops));
        }

        assertThat(uses.get(expected)).isGreaterThan(45_000);
    }

    @Test
    void aFastDiskOnABusyMachineIsNotTakenForASlowOne() {
        OverlapPolicy policy = new OverlapPolicy();
        for (int i = 0; i < 1_000; i++) {
            policy.onWritten(i % 10 == 0 ? 150_000 : 900_000);
            assertThat(policy.writes()).isEqualTo(1);
        }
    }
}
