package io.chronik.bench.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/// Forwards connections to a loopback port, and delays the first byte of each response.
public final class SlowProxy implements AutoCloseable {
    private final ServerSocket listener;
    private final int targetPort;
    private volatile Duration delay = Duration.ZERO;

    public SlowProxy(int targetPort) {
        this.targetPort = targetPort;
        try {
            listener = new ServerSocket(0, 1_024, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.startVirtualThread(this::accept);
    }

    public int port() {
        return listener.getLocalPort();
    }

    public void delayBy(Duration added) {
        delay = added;
    }

    /// Open connections end with their peers.
    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Thread.startVirtualThread(() -> serve(client));
            }
        } catch (IOException closed) {
            // The case has ended.
        }
    }

    private void serve(Socket client) {
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), targetPort)) {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            AtomicBoolean requested = new AtomicBoolean();
            Thread.startVirtualThread(() -> copy(client, server, () -> requested.set(true)));
            copy(server, client, () -> {
                if (!requested.getAndSet(false)) return;
                long dueNs = System.nanoTime() + delay.toNanos();
                for (long nowNs; (nowNs = System.nanoTime()) < dueNs; ) LockSupport.parkNanos(dueNs - nowNs);
            });
        } catch (IOException refused) {
            // The client sees its connection closed.
        }
    }

    private static void copy(Socket from, Socket to, Runnable beforeWrite) {
        byte[] buffer = new byte[64 << 10];
        try (to) {
            for (int read; (read = from.getInputStream().read(buffer)) >= 0; ) {
                beforeWrite.run();
                to.getOutputStream().write(buffer, 0, read);
            }
        } catch (IOException closed) {
            // Closing one side ends the other direction too.
        }
    }
}
