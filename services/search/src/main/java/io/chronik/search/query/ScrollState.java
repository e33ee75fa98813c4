package io.chronik.search.query;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.scan.ScannedTopic;
import io.chronik.api.history.Fate;
import io.chronik.api.history.LogFacts;
import io.chronik.api.history.LogPosition;
import io.chronik.base.Digests;
import io.chronik.protocol.extension.MalformedMessage;
import io.chronik.protocol.extension.RecordCodec;
import io.chronik.search.mapping.IndexView;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.protocol.LogSource;
import io.chronik.search.query.ranking.SortOrder;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.scope.SearchedTopic;
import io.chronik.search.query.scope.ValueType;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/// What the pages of a scroll have relied on in one topic. It travels in the scroll's id. A page is served only if it
/// continues the earlier ones, so the scroll returns each record that the topic had at its start once, or fails.
///
/// @param ends the log's ends when the scroll started, by partition
/// @param epochs the leader epochs before them
/// @param readings [IndexView#readings] and the types of ranges, hashed, because the caller need not be allowed to
///     read them
/// @param types those of the sort's fields
record ScrollState(
        Uuid topicId,
        List<Long> ends,
        List<Integer> epochs,
        Map<String, String> readings,
        Map<String, ValueType> types) {
    private static final int HASH_BYTES = 9;

    ScrollState {
        if (ends.size() != epochs.size()) throw new IllegalArgumentException("each end needs an epoch");
    }

    static ScrollState start(ScannedTopic topic, LogSource logs) {
        List<LogPosition> ends = facts(topic, topic.partitionCount(), logs).stream()
                .map(log -> log.positionAt(log.leader().stableOffset()))
                .toList();
        return new ScrollState(
                topic.id(),
                ends.stream().map(LogPosition::offset).toList(),
                ends.stream().map(LogPosition::leaderEpoch).toList(),
                Map.of(),
                Map.of());
    }

    static ScrollState parse(Element text) {
        try {
            return RecordCodec.readResponse(ScrollState.class, text.text().getBytes(UTF_8));
        } catch (MalformedMessage _) {
            throw SearchRefused.invalid("[scroll_id] must be the _scroll_id of the previous response.");
        }
    }

    String format() {
        return new String(RecordCodec.write(ScrollState.class, this), UTF_8);
    }

    /// Whether the view has all records that the scroll must return.
    ///
    /// @throws SearchRefused if the log no longer has the history that the earlier pages have read
    boolean isCoveredBy(IndexView view, ScannedTopic topic, LogSource logs) {
        if (!topic.id().equals(topicId) || topic.partitionCount() < ends.size())
            throw SearchRefused.scrollLost(topic.name(), "it has been deleted or restored");
        boolean isCovered = true;
        for (LogFacts log : facts(topic, ends.size(), logs)) {
            int partition = log.leader().partition();
            var end = new LogPosition(topicId, partition, ends.get(partition), epochs.get(partition));
            if (!hasHistory(end, log))
                throw SearchRefused.scrollLost(topic.name(), "partition " + partition + " has lost records");
            isCovered &= end.offset() <= log.leader().startOffset()
                    || (partition < view.ends().size()
                            && view.ends().get(partition).offset() >= end.offset()
                            && hasHistory(view.ends().get(partition), log));
        }
        return isCovered;
    }

    private static boolean hasHistory(LogPosition position, LogFacts log) {
        return switch (Fate.of(position, log)) {
            case Fate.Continues _, Fate.Removed _ -> true;
            case Fate.Diverged _, Fate.Renamed _, Fate.OtherTopic _ -> false;
        };
    }

    /// The state after a page from this index, whose query has been compiled.
    ///
    /// @throws SearchRefused if records match or sort otherwise than on the earlier pages
    ScrollState after(SearchedTopic topic, SortOrder order) throws IOException {
        IndexView view = topic.view();
        Map<String, String> allReadings = new TreeMap<>(readings);
        view.readings().forEach((what, result) -> {
            String earlier = allReadings.put(hash(what), hash(result));
            if (earlier != null && !earlier.equals(hash(result)))
                throw SearchRefused.scrollLost(view.topic(), "its search settings or its schemas have changed");
        });
        topic.comparisons().forEach((comparison, type) -> {
            String earlier = allReadings.put(hash(comparison.field() + " " + comparison.ends()), hash(type));
            if (earlier != null && !earlier.equals(hash(type))) throw typeChanged(view, comparison.field());
        });
        Map<String, ValueType> allTypes = new TreeMap<>(types);
        for (var field : order.types().entrySet()) {
            ValueType earlier = allTypes.put(field.getKey(), field.getValue());
            if (earlier != null && !order.sortsAlike(field.getKey(), earlier, field.getValue()))
                throw typeChanged(view, field.getKey());
        }
        return new ScrollState(topicId, ends, epochs, allReadings, allTypes);
    }

    private static SearchRefused typeChanged(IndexView view, String field) {
        return SearchRefused.scrollLost(view.topic(), "the type of " + Element.quote(field) + " has changed");
    }

    private static List<LogFacts> facts(ScannedTopic topic, int partitions, LogSource logs) {
        List<LogFacts> facts = logs.facts(topic.id(), topic.partitions().subList(0, partitions));
        if (facts.size() < partitions) throw notYet(topic.name(), "a partition has no leader");
        return facts.stream()
                .sorted(Comparator.comparingInt(log -> log.leader().partition()))
                .toList();
    }

    private static String hash(String text) {
        return Base64.getEncoder()
                .encodeToString(Arrays.copyOf(Digests.sha256().digest(text.getBytes(UTF_8)), HASH_BYTES));
    }

    static SearchRefused notYet(String topic, String why) {
        return new SearchRefused(
                503,
                "unavailable_shards_exception",
                "The scroll would miss records of " + Element.quote(topic) + ", because " + why
                        + ". Repeat this request later.");
    }
}
