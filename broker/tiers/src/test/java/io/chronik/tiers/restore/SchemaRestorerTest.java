package io.chronik.tiers.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class SchemaRestorerTest {
    private static final int VALUE_BYTES = 16 << 20;

    @Test
    void schemaIdsAreFoundWithoutKeepingTheRecords() {
        // Given
        byte[] key = ByteBuffer.allocate(5).putInt(1, 7).array();
        byte[] value = ByteBuffer.allocate(VALUE_BYTES).putInt(1, 8).array();
        MemoryRecords batch = MemoryRecords.withRecords(
                Compression.gzip().build(), new SimpleRecord(key, value), new SimpleRecord(key, null));
        List<Integer> ids = new ArrayList<>();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long beforeBytes = threads.getCurrentThreadAllocatedBytes();

        // When
        SchemaRestorer.findIds(batch.buffer(), ids::add);

        // Then
        assertThat(threads.getCurrentThreadAllocatedBytes() - beforeBytes).isLessThan(VALUE_BYTES / 2);
        assertThat(ids).containsExactly(7, 8, 7);
    }
}
