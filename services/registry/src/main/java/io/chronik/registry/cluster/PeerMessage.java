package io.chronik.registry.cluster;

import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.registry.store.LogChunk;
import io.chronik.registry.store.RegistryUnavailableException;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// The requests and responses of the registry between nodes. [PeerCodec] encodes them.
public sealed interface PeerMessage {
    /// Asks what a node knows about the topic. The response is a [Standing].
    record Probe() implements PeerMessage {}

    /// @param topicId `ZERO_UUID` if the node knows no topic
    /// @param followedEpoch the leader epoch in which its replica follows, or -1
    record Standing(Uuid topicId, int followedEpoch) implements PeerMessage {
        static final Standing NO_TOPIC = new Standing(Uuid.ZERO_UUID, -1);
    }

    /// Reads the leader's log. The response is [Records] or [Rejected].
    record Read(Uuid topicId, long offset, boolean confirms) implements PeerMessage {}

    record Records(LogChunk chunk) implements PeerMessage {}

    /// Has the leader decide a change with the permissions of `caller`. The response is a [WriteResult].
    record Write(Caller caller, RegistryRequest request, int timeoutMs) implements PeerMessage {}

    sealed interface WriteResult extends PeerMessage {}

    /// The request was decided, and whatever it changed is committed.
    ///
    /// @param denied the permission that the caller lacked, for the audit log
    record Decided(
            RegistryResponse response,
            boolean isChange,
            @Nullable ResourcePermission denied) implements WriteResult {}

    /// The request had no effect, and can be sent again.
    record Rejected(int errorCode, String reason) implements WriteResult {
        static Rejected of(RegistryUnavailableException failure) {
            return new Rejected(failure.errorCode(), String.valueOf(failure.getMessage()));
        }

        RegistryUnavailableException toException() {
            return new RegistryUnavailableException(errorCode, reason);
        }
    }

    /// The change may or may not take effect.
    record Unknown(String reason) implements WriteResult {}
}
