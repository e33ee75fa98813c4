package io.chronik.cli.dev;

import io.chronik.protocol.Failure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// The ports of one development node: for clients, for other nodes, for HTTP.
record DevPorts(int kafka, int internal, int http) {
    /// Node 1 uses the default ports. Each further node adds this number.
    static final int STEP = 100;

    /// The first port is below the ephemeral port range, so that no outgoing connection takes one of them.
    private static final int FIRST = 28_000;

    private static final int LAST = 32_000;
    private static final int ATTEMPTS = 1_000;

    /// The default ports of `node`.
    static DevPorts fixed(int node) {
        int offset = (node - 1) * STEP;
        return new DevPorts(9092 + offset, 9093 + offset, 8080 + offset);
    }

    /// The default ports of `node`.
    ///
    /// @throws Failure if one of them is in use
    static DevPorts free(int node) {
        DevPorts ports = fixed(node);
        for (int port : ports.all()) {
            if (!isFree(port)) {
                throw new Failure("port " + port + " for node " + node
                        + " is already in use; stop the process that uses it, or pass --any-port to use free ports");
            }
        }
        return ports;
    }

    /// Random free ports that are not among `taken`.
    static DevPorts any(List<DevPorts> taken) {
        SplittableRandom random = new SplittableRandom();
        List<Integer> used = new ArrayList<>();
        taken.forEach(ports -> used.addAll(ports.all()));
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            int first = random.nextInt(FIRST, LAST);
            DevPorts ports = new DevPorts(first, first + 1, first + 2);
            if (ports.all().stream().allMatch(port -> !used.contains(port) && isFree(port))) {
                return ports;
            }
        }
        throw new Failure("cannot find three consecutive free ports between " + FIRST + " and " + LAST);
    }

    private List<Integer> all() {
        return List.of(kafka, internal, http);
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
