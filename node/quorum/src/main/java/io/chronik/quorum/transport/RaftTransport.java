package io.chronik.quorum.transport;

import io.chronik.quorum.MetadataLog;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.raft.NetworkChannel;

/// Carries Raft's requests to other nodes.
public interface RaftTransport extends NetworkChannel {
    /// From now on, `log` handles the requests of peers, and is told when its leader's process has exited.
    void watch(MetadataLog log);

    @Override
    void close();

    /// Passes everything but requests on to another transport.
    interface Decorator extends RaftTransport {
        RaftTransport transport();

        @Override
        default void watch(MetadataLog log) {
            transport().watch(log);
        }

        @Override
        default int newCorrelationId() {
            return transport().newCorrelationId();
        }

        @Override
        default ListenerName listenerName() {
            return transport().listenerName();
        }

        @Override
        default void close() {
            transport().close();
        }
    }
}
