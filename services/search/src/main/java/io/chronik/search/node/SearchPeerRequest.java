package io.chronik.search.node;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// What a node asks of another about search. The sender has checked the ACLs.
public sealed interface SearchPeerRequest {
    /// Asks for the node's copies of these topics' indexes.
    record ListCopies(List<Uuid> topicIds) implements SearchPeerRequest {}

    /// Runs a search on the node's own copies.
    ///
    /// @param clientId the client's encoded impersonation
    /// @param body empty to ask for the mappings
    record Execute(String clientId, List<String> topics, Optional<String> body) implements SearchPeerRequest {}
}
