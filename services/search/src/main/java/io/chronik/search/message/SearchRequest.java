package io.chronik.search.message;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import java.util.List;

/// The requests about search indexes. Bodies are the JSON of Elasticsearch's API.
public sealed interface SearchRequest {
    Extension<SearchRequest, SearchResponse> EXTENSION =
            new Extension<>(Tags.SEARCH, "search", SearchRequest.class, SearchResponse.class);

    /// Like `POST /TOPICS/_search`.
    ///
    /// @param topics names, or patterns with `*`. If empty, all indexed topics that the client may read.
    record Search(List<String> topics, String body) implements SearchRequest {}

    /// Like `GET /TOPICS/_mapping`.
    record Mapping(List<String> topics) implements SearchRequest {}

    /// Lists the indexes of the topics that the client may describe, on all nodes.
    record Status() implements SearchRequest {}
}
