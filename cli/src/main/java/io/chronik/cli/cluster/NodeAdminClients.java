package io.chronik.cli.cluster;

import io.chronik.cli.client.ConnectionOptions;
import io.chronik.cli.client.TlsProbe;
import io.chronik.metadata.security.SecurityMode;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;

/// Ways to single nodes of a cluster that is being secured. A node that has joined since has no certificate, and
/// a command that comes by TLS would wait for it in vain. It is reached without TLS, but only while the cluster
/// takes such connections anyway: afterwards, a node that seems to have no TLS is somebody else.
public final class NodeAdminClients implements AutoCloseable {
    private final Admin usual;
    private final ConnectionOptions connection;
    private final Map<Integer, Admin> plain = new HashMap<>();

    public NodeAdminClients(Admin usual, ConnectionOptions connection) {
        this.usual = usual;
        this.connection = connection;
    }

    /// `security` is the cluster's `chronik.security`, as a node said it that was reached in the usual way.
    public Admin to(Node node, String security) {
        if (security.equals(SecurityMode.REQUIRED) || !connection.isEncrypted() || speaksTls(node)) return usual;
        return plain.computeIfAbsent(node.id(), _ -> Admin.create(connection.plainProperties(node)));
    }

    private static boolean speaksTls(Node node) {
        try {
            return !TlsProbe.certificates(node.host(), node.port()).isEmpty();
        } catch (IOException e) {
            return true; // It is not reached in either way: the usual one says why.
        }
    }

    @Override
    public void close() {
        plain.values().forEach(Admin::close);
    }
}
