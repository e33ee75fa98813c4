package io.chronik.search.message;

import java.util.List;

public sealed interface SearchResponse {
    /// The HTTP status and the body that Elasticsearch's API has for the request, also for an error.
    record Reply(int status, String json) implements SearchResponse {}

    /// One entry for each topic and each node that keeps its index.
    record Indexes(List<IndexStatus> indexes) implements SearchResponse {}

    /// Sent from the search process to its node only.
    ///
    /// @param waitingMergeBytes the disk space for which a merge waits, or 0
    record Assigned(List<IndexStatus> indexes, long waitingMergeBytes) implements SearchResponse {}
}
