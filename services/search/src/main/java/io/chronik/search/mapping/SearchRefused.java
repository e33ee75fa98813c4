package io.chronik.search.mapping;

/// A search that an index cannot serve. The message is for the user.
public final class SearchRefused extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;
    private final String type;

    public SearchRefused(int status, String type, String reason) {
        super(reason, null, false, false);
        this.status = status;
        this.type = type;
    }

    public static SearchRefused invalid(String reason) {
        return new SearchRefused(400, "illegal_argument_exception", reason);
    }

    /// Another node's copy of the index may be able to serve the search.
    public static SearchRefused unavailable(String topic, String why) {
        return new SearchRefused(
                503, "no_shard_available_action_exception", "The index of [" + topic + "] is not available. " + why);
    }

    /// @param why a clause about the topic
    public static SearchRefused scrollLost(String topic, String why) {
        return new SearchRefused(
                404,
                "search_context_missing_exception",
                "The scroll cannot continue in the topic [" + topic + "], because " + why + ". Start it again.");
    }

    /// The HTTP status.
    public int status() {
        return status;
    }

    /// The error's type in Elasticsearch's API.
    public String type() {
        return type;
    }
}
