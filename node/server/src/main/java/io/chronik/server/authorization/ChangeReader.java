package io.chronik.server.authorization;

import io.chronik.api.authorization.AdminChange;
import io.chronik.metadata.ClusterImage;
import io.chronik.net.ClientRequest;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiMessage;

/// Reads from an administrative request and its response what was changed, for the audit log. Implementations are
/// stateless, and one usually serves several APIs.
public interface ChangeReader {
    /// Whether this request can change anything. One that only validates cannot, for example.
    default boolean canChange(ClientRequest request, TopicLookup topics) {
        return true;
    }

    /// Every change that the request attempted, with the error that the response reports for it.
    ///
    /// @param before the metadata at the time of the request, which still has the topics that it deleted
    Stream<AdminChange> attempted(ApiMessage request, ApiMessage response, ClusterImage before);

    /// The attempted changes that took effect, or whose outcome is unknown.
    default List<AdminChange> read(ApiMessage request, ApiMessage response, ClusterImage before) {
        return attempted(request, response, before)
                .filter(AdminChange::mayHaveHappened)
                .toList();
    }
}
