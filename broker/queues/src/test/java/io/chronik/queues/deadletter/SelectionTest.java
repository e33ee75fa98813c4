package io.chronik.queues.deadletter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.chronik.admin.scan.ReadMemory;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class SelectionTest {
    @Test
    void headersCountAsTheMemoryThatTheyTakeOnceDecoded() {
        var batch = MemoryRecords.withRecords(
                Compression.NONE, withHeaders(5_000), withHeaders(0), withHeaders(400_000), withHeaders(0));

        assertThat(select(batch, 0L, 1L).records()).containsOnlyKeys(0L);
        assertThat(select(batch, 1L, 3L).records()).containsOnlyKeys(1L, 3L);
        assertThatThrownBy(() -> select(batch, 2L)).hasMessageContaining("too many headers");
    }

    private static Selection select(MemoryRecords batch, Long... offsets) {
        return Selection.of(batch, List.of(offsets), 100_000, ReadMemory.OF_PROCESS);
    }

    private static SimpleRecord withHeaders(int count) {
        var headers = Collections.nCopies(count, new RecordHeader("", null)).toArray(Header[]::new);
        return new SimpleRecord(0, new byte[0], new byte[0], headers);
    }

    @Test
    void aLargeRecordIsDecompressedOnlyWhenThereIsMemory() throws Exception {
        // Given
        var batch = MemoryRecords.withRecords(Compression.gzip().build(), new SimpleRecord(new byte[2 << 20]));
        ReadMemory memory = new ReadMemory(0);
        ReadMemory.Share other = memory.open();
        other.resize(1);

        // When
        var selection = new FutureTask<>(() -> Selection.of(batch, List.of(0L), 1, memory));
        Thread reader = Thread.ofPlatform().daemon().start(selection);
        await().until(() -> selection.isDone() || reader.getState() == Thread.State.WAITING);

        // Then
        assertThat(selection.isDone()).isFalse();
        other.close();
        assertThat(selection.get().records()).containsOnlyKeys(0L);
    }
}
