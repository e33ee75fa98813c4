package io.chronik.http.protocol;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import org.junit.jupiter.api.Test;

class BodyMemoryTest {
    @Test
    void oneAddressLeavesRoomForAnother() {
        BodyMemory memory = new BodyMemory(256 << 20);
        InetAddress greedy = InetAddress.ofLiteral("127.0.0.1");
        InetAddress other = InetAddress.ofLiteral("127.0.0.2");
        memory.add(greedy, 16 << 20);

        assertThatThrownBy(() -> memory.add(greedy, 1)).hasMessageContaining("one address");
        memory.add(other, RequestBody.MAX_BYTES);
        assertThatThrownBy(() -> memory.add(other, 1)).hasMessageContaining("20 MiB");

        memory.add(greedy, -1);
        memory.add(other, 1);
    }
}
