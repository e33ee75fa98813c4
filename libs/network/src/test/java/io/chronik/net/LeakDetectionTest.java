package io.chronik.net;

import io.netty.buffer.ByteBufAllocator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The test of a test: see NoLeaks.
@Tag("slow")
class LeakDetectionTest {
    @Test
    void theDetectorSeesALeak() {
        // Given
        NoLeaks own = new NoLeaks();
        own.start();
        // When
        ByteBufAllocator.DEFAULT.directBuffer(16);
        // Then
        Awaitility.await().until(() -> !own.reports().isEmpty());
        own.stop();
    }
}
