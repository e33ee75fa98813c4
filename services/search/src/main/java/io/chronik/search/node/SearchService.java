package io.chronik.search.node;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.extension.Sender;
import io.chronik.api.extension.SenderService;
import io.chronik.protocol.extension.Extension;
import io.chronik.search.message.SearchRequest;
import io.chronik.search.message.SearchResponse;
import java.util.List;

/// Serves the search requests of the CLI.
public record SearchService(NodeSearch search) implements SenderService<SearchRequest, SearchResponse> {
    @Override
    public Extension<SearchRequest, SearchResponse> extension() {
        return SearchRequest.EXTENSION;
    }

    /// [NodeSearch] authorizes and audits each request.
    @Override
    public void authorize(SearchRequest request, ClientPermissions permissions) {}

    @Override
    public List<AdminChange> changes(SearchRequest request, short errorCode) {
        return List.of();
    }

    @Override
    public SearchResponse handle(SearchRequest request, Sender sender) {
        Caller caller = sender.caller().withApi("Search");
        return switch (request) {
            case SearchRequest.Search(List<String> topics, String body) ->
                search.search(caller, TopicSelector.of(topics), body);
            case SearchRequest.Mapping(List<String> topics) -> search.mapping(caller, TopicSelector.of(topics));
            case SearchRequest.Status() -> new SearchResponse.Indexes(search.indexes(caller, List.of("*")));
        };
    }
}
