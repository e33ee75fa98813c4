package io.chronik.net;

import io.chronik.net.transport.ReservedPort;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/// Ports of 127.0.0.1 for a test that needs a port before its listener starts, or after the listener has stopped.
///
/// On Linux each stays [reserved][ReservedPort] until the JVM exits. No other test or process is given it, and it
/// refuses connections whenever the test has no listener on it.
public final class TestPorts {
    /// The garbage collector would close a socket that is unreachable.
    private static final Queue<ReservedPort> HELD = new ConcurrentLinkedQueue<>();

    private TestPorts() {}

    public static int reserve() {
        ReservedPort reserved = ReservedPort.onLoopback();
        HELD.add(reserved);
        return reserved.handOver().getPort();
    }

    public static List<Integer> reserve(int count) {
        return Stream.generate(TestPorts::reserve).limit(count).toList();
    }
}
