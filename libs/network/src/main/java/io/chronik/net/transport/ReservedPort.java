package io.chronik.net.transport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;

/// Keeps a port for a listener that binds it later, with a socket that is bound but does not listen.
///
/// The kernel does not choose such a port for a bind to port 0 or for an outgoing connection. On Linux, connections
/// to it are refused, and a listener with `SO_REUSEADDR` (the default of the JDK and Netty) can still bind it.
public final class ReservedPort implements AutoCloseable {
    /// Whether a listener can bind a port while it is reserved.
    public static final boolean ALLOWS_LISTENER =
            System.getProperty("os.name", "").equals("Linux");

    private final Socket socket;
    private final InetSocketAddress address;

    private ReservedPort(Socket socket, InetSocketAddress address) {
        this.socket = socket;
        this.address = address;
    }

    /// Port 0 picks a free port. Fails if the address cannot be bound, for example because it has a listener.
    public static ReservedPort of(InetSocketAddress address) throws IOException {
        Socket socket = new Socket();
        try {
            socket.setReuseAddress(true);
            socket.bind(address);
        } catch (IOException failure) {
            socket.close();
            throw failure;
        }
        return new ReservedPort(socket, new InetSocketAddress(address.getAddress(), socket.getLocalPort()));
    }

    /// A free port of 127.0.0.1.
    public static ReservedPort onLoopback() {
        try {
            return of(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public int port() {
        return address.getPort();
    }

    /// Call this just before a listener binds the returned address. On Linux the reservation stays, and outlasts the
    /// listener. Other systems would reject the bind, so there it is released.
    public InetSocketAddress handOver() {
        if (!ALLOWS_LISTENER) close();
        return address;
    }

    /// Idempotent.
    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
