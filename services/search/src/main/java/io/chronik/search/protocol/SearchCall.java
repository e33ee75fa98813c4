package io.chronik.search.protocol;

import io.chronik.api.child.ChildAccess;
import io.chronik.api.child.ChildProtocol;
import io.chronik.search.message.SearchResponse;
import java.util.List;
import java.util.Optional;

/// What a node asks of its search process. The node has checked the ACLs, and has resolved the topics.
public sealed interface SearchCall {
    ChildProtocol<SearchCall, SearchResponse> PROTOCOL = new ChildProtocol<>(SearchCall.class, SearchResponse.class);

    /// Sets the indexes to keep, and deletes all others. The node repeats it every second or so, and gets
    /// [SearchResponse.Assigned]. It does not wait for indexing.
    ///
    /// @param access as the node itself
    record Assign(ChildAccess access, IndexingSettings settings, List<IndexSpec> indexes, DiskRoom room)
            implements SearchCall {}

    /// @param access as the client, for reading the hits from the log
    record Search(ChildAccess access, boolean readsAllSchemas, List<String> topics, String body)
            implements SearchCall {}

    /// @param access as the client, unless it may read all schemas
    record Mapping(Optional<ChildAccess> access, List<String> topics) implements SearchCall {}
}
