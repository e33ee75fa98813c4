package io.chronik.quorum.transport;

import io.chronik.quorum.MetadataLog;
import org.apache.kafka.raft.NetworkChannel;

/// Carries Raft's requests to other nodes.
public interface RaftTransport extends NetworkChannel {
    /// From now on, `log` handles the requests of peers, and is told when its leader's process has exited.
    void watch(MetadataLog log);

    @Override
    void close();
}
