package io.chronik.server.impersonation;

import io.chronik.server.net.ClientConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/// A deputy's connection, as rules, quotas and the audit log see it: that of the one in whose name it asks.
public record ImpersonatedConnection(ClientConnection real, Impersonation deputy) implements ClientConnection {
    @Override
    public InetAddress peer() {
        return deputy.from();
    }

    @Override
    public KafkaPrincipal principal() {
        return deputy.principal();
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
}
