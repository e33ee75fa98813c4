package io.chronik.sql.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlQuery;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class QueueMemoryTest {
    @Test
    void longQueriesShareASixteenthOfTheHeapAndLeaveRoomForShortOnes() {
        QueueMemory memory = new QueueMemory(1 << 30);
        long size = QueueMemory.sizeBytes(SqlQuery.of("x".repeat(1 << 20)));
        List<Long> full = Collections.nCopies(32, size);

        assertThat(memory.rejection(size, full.subList(0, 31))).isEmpty();
        assertThat(memory.rejection(size, full).map(SqlError::kind)).contains(SqlError.Kind.BUSY);
        assertThat(memory.rejection(1_000, full)).isEmpty();
        assertThat(memory.rejection(33 * size, List.of()).map(SqlError::kind)).contains(SqlError.Kind.NOT_SUPPORTED);
    }
}
