package io.chronik.search.protocol;

/// The names in the member of a search's body with which a node relates it to other searches. Users do not write it.
public final class SearchContext {
    public static final String MEMBER = "chronik";

    /// For a page of a scroll: by topic, what the earlier pages have relied on. The response has the same member.
    public static final String SCROLL = "scroll";

    /// For one part of a search that is split between nodes: how long ago the first part began.
    public static final String ELAPSED_MS = "elapsed_ms";

    /// For a page of a scroll: the value of `now` in date math, which is that of the first page.
    public static final String NOW_MS = "now_ms";

    private SearchContext() {}
}
