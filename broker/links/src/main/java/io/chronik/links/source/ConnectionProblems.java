package io.chronik.links.source;

import org.apache.kafka.common.Node;
import org.apache.kafka.common.network.ChannelState;

/// Explains why a connection to a broker of the source has ended. Pure.
record ConnectionProblems(SourceConfig source) {
    /// The first bytes of a TLS record with an alert, and of an HTTP response.
    private static final int TLS_ALERT = 0x1503;

    private static final int HTTP = 0x48545450;

    /// `hadResponse` says whether the broker has responded to a request on this connection. `rejectedSize` is that
    /// of a response that was too large, or 0.
    String closed(Node broker, ChannelState state, boolean hadResponse, int rejectedSize) {
        String subject = subject(broker);
        if (state.exception() != null) return SourceErrors.describe(state.exception(), source);
        if (state.state() == ChannelState.State.NOT_CONNECTED)
            return subject + " is unreachable: the connection was refused or there is no route; check that it runs,"
                    + " and that every node can reach this address";
        if (rejectedSize >>> 16 == TLS_ALERT) return subject + " expects TLS; set security.protocol to SSL or SASL_SSL";
        if (rejectedSize == HTTP) return subject + " speaks HTTP, not the Kafka protocol; use its Kafka port";
        if (rejectedSize > 0)
            return subject + " sent a response of " + rejectedSize + " bytes, and this node accepts "
                    + SourceBuffers.MAX_RESPONSE_BYTES + "; check that this is a Kafka port, or raise the heap";
        if (hadResponse) return subject + " closed the connection; it may be restarting";
        return subject + " closed the connection before its first response; check that security.protocol ("
                + source.securityProtocol().name + ") matches its listener"
                + (source.usesSasl() ? "" : ", which may require SASL")
                + (source.usesTls() ? "" : source.usesSasl() ? ", which may require TLS" : " or TLS");
    }

    String unknownHost(Node broker) {
        return subject(broker) + " is unreachable: the host name is unknown; check the address, and the source's"
                + " advertised.listeners";
    }

    String timedOut(Node broker) {
        return subject(broker) + " is unreachable: it did not respond in time; check that it runs, that no firewall"
                + " drops the connection, and that security.protocol matches its listener";
    }

    String notKafka(Node broker) {
        return subject(broker) + " sent a response that is not valid in the Kafka protocol; check the port";
    }

    private static String subject(Node broker) {
        return "the source broker " + broker.host().replaceAll("\\p{Cc}", "?") + ":" + broker.port();
    }
}
