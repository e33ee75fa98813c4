package io.chronik.queues.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.host.lane.VirtualTime;
import io.chronik.net.RecordedConnection;
import java.lang.reflect.Field;
import org.junit.jupiter.api.Test;

class SessionEpochTest {
    @Test
    @SuppressWarnings("NullAway") // Epochs do not depend on the group's config.
    void theLastEpochIsFollowedByTheFirst() throws ReflectiveOperationException {
        // Given
        ShareSession session = new ShareSession(
                new ShareSession.Key("group", "member"),
                new RecordedConnection(),
                null,
                MemoryPool.unlimited(MemoryKind.QUEUES),
                new VirtualTime().lane());
        Field next = ShareSession.class.getDeclaredField("nextEpoch");
        next.setAccessible(true);
        next.setInt(session, Integer.MAX_VALUE);

        // When
        session.advanceEpoch();

        // Then
        assertThat(session.nextEpoch()).isOne();
    }
}
