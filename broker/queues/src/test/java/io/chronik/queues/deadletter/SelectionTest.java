package io.chronik.queues.deadletter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.admin.scan.ReadMemory;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class SelectionTest {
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
