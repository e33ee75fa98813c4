package io.chronik.log.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.TestSettings;
import io.chronik.log.cleaner.Compaction;
import io.chronik.log.config.LogSettings;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UnconfirmedEpochsTest {
    private static final LogSettings SETTINGS = TestSettings.compacted(1 << 20);

    public enum Event {
        CHECKPOINT,
        CLEAN_STOP,
        COMPACTION
    }

    private final TestLogs logs = new TestLogs(new SimulatedDisk(), Path.of("/data"));
    private PartitionLog log = logs.open(SETTINGS);

    @Test
    void onlyAnEpochThatBeginsAboveTheRecoveryPointIsInDoubt() throws IOException {
        append(1, 1);
        log.roll();
        append(1);
        restart();
        assertThat(log.view().hasUnconfirmedEpochs()).isFalse();

        append(2, 2);
        restart();
        assertThat(log.view().hasUnconfirmedEpochs()).isTrue();
        assertThat(log.view().unconfirmedEpochStarts()).containsExactly(3L);
    }

    @ParameterizedTest
    @EnumSource
    void storedEpochsStayInDoubtUntilTheyAreConfirmed(Event event) throws IOException {
        // Given
        append(1, 2);
        restart();

        // When
        if (event == Event.CLEAN_STOP) logs.stop(log);
        else log.roll();
        if (event == Event.COMPACTION) {
            Compaction compaction =
                    log.compaction().prepare(2, Long.MAX_VALUE, 3_000).orElseThrow();
            compaction.run();
            log.compaction().complete(compaction);
        }
        restart();

        // Then
        assertThat(log.view().hasUnconfirmedEpochs()).isTrue();
        assertThat(log.view().unconfirmedEpochStarts()).contains(1L);
        log.view().confirmEpochs();
        restart();
        assertThat(log.view().hasUnconfirmedEpochs()).isFalse();
    }

    private void append(int... epochs) throws IOException {
        for (int epoch : epochs) {
            var batch = MemoryRecords.withRecords(Compression.NONE, Batches.record(1_000, "key" + epoch, "v"));
            log.appendAsLeader(batch, epoch, PartitionLog.Origin.CLIENT, 2_000);
        }
        TestLogs.sync(log);
    }

    private void restart() {
        log = logs.open(SETTINGS);
        log.repair().doubtRecoveredEpochs();
    }
}
