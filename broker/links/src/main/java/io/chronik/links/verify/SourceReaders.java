package io.chronik.links.verify;

import io.chronik.admin.link.verify.ClusterReader;
import io.chronik.admin.link.verify.DirectReader;
import io.chronik.links.source.SourceAdmin;
import io.chronik.links.source.SourceClient;
import io.chronik.links.source.SourceConfig;
import io.chronik.links.source.SourceFailure;
import io.chronik.protocol.Failure;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/// The clients with which a node reads one source. Not thread-safe.
final class SourceReaders implements AutoCloseable {
    /// Leaves time for a retry before the command's own timeout.
    static final int TIMEOUT_MS = 12_000;

    private static final String CLIENT_ID = "chronik-link-verify";

    private final SourceConfig config;
    private final SourceClient client;
    private final Admin admin;
    private final ClusterReader reader;

    /// @throws SourceFailure with the exact cause if the source cannot be reached
    SourceReaders(SourceConfig config, Runnable beforeFetch) {
        this.config = config;
        client = new SourceClient(config, CLIENT_ID);
        try {
            client.metadata(List.of(), TIMEOUT_MS);
            admin = SourceAdmin.create(config, CLIENT_ID);
        } catch (RuntimeException e) {
            client.close();
            throw e;
        }
        reader = new DirectReader(admin, (broker, request) -> {
            beforeFetch.run();
            return fetch(broker, request);
        });
    }

    SourceConfig config() {
        return config;
    }

    ClusterReader reader() {
        return reader;
    }

    private AbstractResponse fetch(Node broker, AbstractRequest.Builder<?> request) {
        try {
            return client.call(broker, request, TIMEOUT_MS);
        } catch (SourceFailure e) {
            throw new Failure(String.valueOf(e.getMessage()), new NetworkException(e.getMessage()));
        }
    }

    @Override
    public void close() {
        client.close();
        admin.close(Duration.ZERO);
    }
}
