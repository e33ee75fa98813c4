package io.chronik.net;

import org.apache.kafka.common.protocol.ApiKeys;

/// Handles parsed requests on an event loop, which it must never block.
@FunctionalInterface
public interface RequestHandler {
    void handle(ClientRequest request);

    /// Whether this API and version are served. As in Kafka, any other request closes the connection, with two
    /// exceptions: ApiVersions always gets a response, and Produce before v3 gets an error response.
    default boolean serves(ApiKeys api, short version) {
        return api.isVersionEnabled(version, false);
    }

    /// Whether every request may start before the earlier ones have their responses. Only the protocols between nodes
    /// are written for that.
    default boolean isPipelined() {
        return false;
    }

    /// False while the connection must still authenticate, and only the requests for that are served.
    default boolean isAuthenticated() {
        return true;
    }

    /// Why [#serves] last returned false, for the log.
    default String rejectionReason() {
        return "unsupported API or version";
    }
}
