package io.chronik.cli.cluster;

import io.chronik.commands.client.ConnectionOptions;
import io.chronik.commands.client.TlsProbe;
import io.chronik.metadata.security.SecurityMode;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;

/// Admin clients for individual nodes while TLS is being enabled. A node that joined after `security init` has no
/// certificate yet, so a TLS client would time out on it. Such a node is reached over plaintext, but only while the
/// cluster still accepts plaintext. Once TLS is required, a node without TLS could be an impostor.
public final class NodeAdminClients implements AutoCloseable {
    private final Admin usual;
    private final ConnectionOptions connection;
    private final Map<Integer, Admin> plain = new HashMap<>();

    public NodeAdminClients(Admin usual, ConnectionOptions connection) {
        this.usual = usual;
        this.connection = connection;
    }

    /// The client to use for `node`. `security` is the cluster's `chronik.security`, as read over the main
    /// connection.
    public Admin to(Node node, String security) {
        if (security.equals(SecurityMode.REQUIRED) || !connection.isEncrypted() || speaksTls(node)) return usual;
        return plain.computeIfAbsent(node.id(), _ -> Admin.create(connection.plainProperties(node)));
    }

    private static boolean speaksTls(Node node) {
        try {
            return !TlsProbe.certificates(node.host(), node.port()).isEmpty();
        } catch (IOException e) {
            return true; // Unreachable either way: let the main client report the error.
        }
    }

    @Override
    public void close() {
        plain.values().forEach(Admin::close);
    }
}
