package io.chronik.host.config.validation;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Optional;

/// This machine's host name. It may query DNS, so only configurations that need the name use it.
public final class LocalHostName {
    private LocalHostName() {}

    /// The name that Kafka advertises for a listener without a host; empty when the machine's name does not resolve.
    public static Optional<String> canonical() {
        try {
            return Optional.of(InetAddress.getLocalHost().getCanonicalHostName());
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    /// Whether `host` is this machine's name, short or fully qualified, or one of its addresses.
    static boolean matches(String host) {
        try {
            if (host.matches("[\\d.]+|.*:.*"))
                return NetworkInterface.getByInetAddress(InetAddress.ofLiteral(host)) != null;
            InetAddress own = InetAddress.getLocalHost();
            return host.equalsIgnoreCase(own.getHostName()) || host.equalsIgnoreCase(own.getCanonicalHostName());
        } catch (UnknownHostException | SocketException | IllegalArgumentException e) {
            return false;
        }
    }
}
