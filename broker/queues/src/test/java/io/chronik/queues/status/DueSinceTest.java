package io.chronik.queues.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.TestLogs;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DueSinceTest {
    private static final Optional<String> DUE = Optional.of("due");

    private PartitionLog log;

    @BeforeEach
    void open(@TempDir Path directory) {
        log = new TestLogs(new FileDisk(), directory).open(LogSettings.defaults());
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void aRecordInsideABatchHasItsOwnTimestamp() throws IOException {
        append(Batches.of(1_000, "a", "b", "c"));

        assertThat(since(2, DUE)).hasValue(1_002L);
    }

    @Test
    void aDelayedRecordCountsFromItsDueTimeOnlyInAGroupThatDelays() throws IOException {
        Header[] headers = {new RecordHeader("due", "9000".getBytes(UTF_8))};
        append(MemoryRecords.withRecords(
                Compression.gzip().build(), new SimpleRecord(1_000, new byte[1], new byte[1], headers)));

        assertThat(since(0, DUE)).hasValue(9_000L);
        assertThat(since(0, Optional.empty())).hasValue(1_000L);
    }

    @Test
    void aTransactionMarkerHasNoAge() throws IOException {
        append(Batches.transactional(7, 0, 0, Batches.record(1_000, "k", "v")));
        var _ = log.appendMarker(new EndMarker(7, (short) 0, 0, false), 1, 0, 2_000);
        assertThat(since(1, DUE)).hasValue(DueSince.NEVER);

        append(Batches.of(3_000, "a"));
        assertThat(since(1, DUE)).hasValue(3_000L);
    }

    private void append(MemoryRecords records) {
        var _ = log.appendAsLeader(records, 0, PartitionLog.Origin.CLIENT, 1_000);
    }

    private Optional<Long> since(long offset, Optional<String> header) throws IOException {
        return DueSince.ofFirstRecord(log.view(), offset, log.view().endOffset(), header);
    }
}
