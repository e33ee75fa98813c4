package io.chronik.net.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.net.listener.UnauthenticatedConnections.Entry;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnauthenticatedConnectionsTest {
    private static final int MOST = 4;

    private final List<Entry> evicted = new ArrayList<>();
    private final UnauthenticatedConnections unauthenticated = new UnauthenticatedConnections(MOST);

    private final class Peer implements Entry {
        private final InetAddress peer;
        private final boolean held;

        Peer(String address, boolean held) {
            this.peer = InetAddress.ofLiteral(address);
            this.held = held;
        }

        @Override
        public InetAddress peer() {
            return peer;
        }

        @Override
        public boolean isHeld() {
            return held;
        }

        @Override
        public void evict() {
            evicted.add(this);
        }
    }

    private Entry add(String address) {
        return add(address, false);
    }

    private Entry add(String address, boolean held) {
        Entry one = new Peer(address, held);
        unauthenticated.add(one);
        return one;
    }

    @Test
    void theOldestOfTheLargestCrowdMakesRoom() {
        add("10.0.0.1");
        Entry oldest = add("10.0.0.2");
        Entry next = add("10.0.0.2");
        add("10.0.0.3");
        add("10.0.0.4");
        assertThat(evicted).containsExactly(oldest);
        add("10.0.0.2");
        assertThat(evicted).containsExactly(oldest, next);
    }

    @Test
    void whoseLoginIsBeingLookedAtIsPassedOver() {
        add("10.0.0.1", true);
        Entry idle = add("10.0.0.1");
        for (int i = 2; i <= MOST; i++) add("10.0.0.1");
        assertThat(evicted).containsExactly(idle);
    }

    @Test
    void anIpv6NetworkIsOneCrowd() {
        add("2001:db8::1");
        Entry oldest = add("2001:db8:0:1::1");
        add("2001:db8:0:1::2");
        add("2001:db8:0:2::1");
        add("2001:db8:0:3::1");
        assertThat(evicted).containsExactly(oldest);
    }

    @Test
    void whoIsKnownOrGoneCountsNoMore() {
        for (int i = 0; i < 3 * MOST; i++) {
            Entry one = add("10.0.0.1");
            unauthenticated.remove(one);
            unauthenticated.remove(one);
        }
        for (int i = 0; i < MOST; i++) add("10.0.0.1");
        assertThat(evicted).isEmpty();
    }
}
