package io.chronik.server.impersonation;

import io.chronik.api.client.Impersonation;
import io.chronik.net.ClientConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// A connection as ACLs, quotas and the audit log see it: with the principal and address of the impersonated
/// client.
public record ImpersonatedConnection(ClientConnection real, Impersonation impersonation) implements ClientConnection {
    @Override
    public InetAddress peer() {
        return impersonation.from();
    }

    @Override
    public KafkaPrincipal principal() {
        return impersonation.principal();
    }

    @Override
    public SecurityProtocol protocol() {
        return principal().equals(KafkaPrincipal.ANONYMOUS) ? SecurityProtocol.PLAINTEXT : SecurityProtocol.SASL_SSL;
    }

    @Override
    public long id() {
        return real.id();
    }

    @Override
    public String listener() {
        return real.listener();
    }

    @Override
    public InetSocketAddress local() {
        return real.local();
    }

    @Override
    public String softwareName() {
        return real.softwareName();
    }

    @Override
    public String softwareVersion() {
        return real.softwareVersion();
    }

    @Override
    public Executor eventLoop() {
        return real.eventLoop();
    }

    @Override
    public CloseEvent onClose(Runnable event) {
        return real.onClose(event);
    }

    @Override
    public boolean closedByPeer() {
        return real.closedByPeer();
    }
}
