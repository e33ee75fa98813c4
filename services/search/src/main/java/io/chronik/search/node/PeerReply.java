package io.chronik.search.node;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import io.chronik.search.message.SearchResponse;
import java.util.List;

/// The response to a [SearchPeerRequest].
sealed interface PeerReply {
    Extension<SearchPeerRequest, PeerReply> EXTENSION =
            new Extension<>(Tags.PEER_SEARCH, "search", SearchPeerRequest.class, PeerReply.class);

    record Copies(List<IndexCopy> copies) implements PeerReply {}

    /// The reply for the client, also if it is an error.
    record Executed(SearchResponse.Reply reply) implements PeerReply {}

    /// The node could not run the search, but another one may.
    ///
    /// @param reason a clause
    record Failed(String reason) implements PeerReply {}
}
