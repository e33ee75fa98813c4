package io.chronik.search.query;

import io.chronik.admin.scan.ScannedTopic;
import io.chronik.http.protocol.Pause;
import io.chronik.search.mapping.IndexView;
import io.chronik.search.protocol.SearchContext;
import io.chronik.search.query.ranking.SortOrder;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.request.SearchDeadline;
import io.chronik.search.query.scope.SearchedTopic;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Opens the views of one search, so that they agree with each other and with the earlier pages of its scroll. Used by
/// one thread.
final class SearchViews implements AutoCloseable {
    private static final int MAX_ATTEMPTS = 3;
    private static final long SCROLL_WAIT_MS = 10_000;
    private static final Duration SCROLL_PAUSE = Duration.ofMillis(100);

    private final IndexView.Source indexes;
    private final List<ScannedTopic> topics;
    private final SearchDeadline deadline;
    private final Element context;
    private final List<IndexView> views = new ArrayList<>();
    private final Map<String, ScrollState> scroll = new TreeMap<>();
    private boolean mayHaveHalfTransaction;

    SearchViews(IndexView.Source indexes, List<ScannedTopic> topics, Element request, SearchDeadline deadline) {
        this.indexes = indexes;
        this.topics = topics;
        this.deadline = deadline;
        context = request.find(SearchContext.MEMBER).orElse(new Element(SearchContext.MEMBER, Map.of()));
    }

    /// One view for each topic, in their order.
    List<IndexView> open() {
        if (context.has(SearchContext.SCROLL)) openPage(context.get(SearchContext.SCROLL));
        else openAtomic();
        return views;
    }

    /// A view reports the transactions that are open when it starts to catch up. So the views can differ silently only
    /// in a transaction that one of the indexes has got since the search began.
    private void openAtomic() {
        boolean isPart = context.has(SearchContext.ELAPSED_MS);
        long earlierMs = context.integer(SearchContext.ELAPSED_MS, 0, 0, Integer.MAX_VALUE);
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            long startMs = deadline.elapsedMs();
            reopen();
            if (!isPart
                    && topics.stream().mapToInt(ScannedTopic::partitionCount).sum() < 2) return;
            long ageMs =
                    views.stream().mapToLong(IndexView::transactionAgeMs).min().orElse(Long.MAX_VALUE);
            // Each of the two clocks rounds to milliseconds.
            mayHaveHalfTransaction = ageMs <= earlierMs + deadline.elapsedMs() - (isPart ? 0 : startMs) + 2;
            boolean isIncomplete = views.stream()
                    .anyMatch(view -> !view.isReady() || !view.omissions().isEmpty());
            if (!mayHaveHalfTransaction || isIncomplete || isPart) return;
        }
    }

    private void openPage(Element earlier) {
        for (ScannedTopic topic : topics)
            scroll.put(
                    topic.name(),
                    earlier.find(topic.name())
                            .map(ScrollState::parse)
                            .orElseGet(() -> ScrollState.start(topic, indexes)));
        while (true) {
            reopen();
            Optional<String> behind = IntStream.range(0, topics.size())
                    .filter(i -> !state(views.get(i)).isCoveredBy(views.get(i), topics.get(i), indexes))
                    .mapToObj(i -> topics.get(i).name())
                    .findFirst();
            if (behind.isEmpty()) return;
            if (deadline.elapsedMs() > SCROLL_WAIT_MS) throw ScrollState.notYet(behind.get(), "its index is behind");
            deadline.check();
            Pause.of(SCROLL_PAUSE);
        }
    }

    private void reopen() {
        close();
        for (ScannedTopic topic : topics) {
            views.add(indexes.open(topic.name()));
            // The topic was deleted and created again, and the index is that of the old one.
            if (!views.getLast().topicId().equals(topic.id())) throw Searches.notFound(topic.name());
        }
    }

    boolean mayHaveHalfTransaction() {
        return mayHaveHalfTransaction;
    }

    /// What the next page must agree with, by topic. Empty unless the search is a page of a scroll.
    Map<String, String> scrollAfter(List<SearchedTopic> searched, SortOrder order) throws IOException {
        Map<String, String> states = new TreeMap<>();
        for (SearchedTopic topic : scroll.isEmpty() ? List.<SearchedTopic>of() : searched)
            states.put(
                    topic.view().topic(),
                    state(topic.view()).after(topic, order).format());
        return states;
    }

    private ScrollState state(IndexView view) {
        return Objects.requireNonNull(scroll.get(view.topic()));
    }

    @Override
    public void close() {
        views.forEach(IndexView::close);
        views.clear();
    }
}
