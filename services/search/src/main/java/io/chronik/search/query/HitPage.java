package io.chronik.search.query;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.scan.TopicSource;
import io.chronik.protocol.Json;
import io.chronik.search.mapping.RecordAddress;
import io.chronik.search.query.hit.HitFormat;
import io.chronik.search.query.hit.HitReader;
import io.chronik.search.query.ranking.SortOrder;
import io.chronik.search.query.request.ResponseBudget;
import io.chronik.search.query.scope.FieldRef;
import io.chronik.search.query.scope.HitIds;
import io.chronik.search.query.scope.SearchScope;
import io.chronik.search.query.scope.SearchedTopic;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.lucene.search.Query;
import org.jspecify.annotations.Nullable;

/// Turns the ranked documents of one page into hits, by reading their records from the log as the caller.
record HitPage(SearchScope scope, TopicSource log, SortOrder order, HitFormat format) {
    /// Leaves out the rows whose records are no longer in the log.
    ///
    /// @param topics the topics of the scope, as the caller sees them
    /// @param queries one for each topic, for highlighting
    List<Json.Raw> read(List<SortOrder.Row> rows, List<ScannedTopic> topics, List<Query> queries) throws IOException {
        Map<SearchedTopic, Map<Integer, NavigableMap<Long, Integer>>> ranks = new HashMap<>();
        for (int rank = 0; rank < rows.size(); rank++) {
            RecordAddress address =
                    RecordAddress.of(scope.reader(), rows.get(rank).doc());
            ranks.computeIfAbsent(scope.topicOf(rows.get(rank).doc()), _ -> new TreeMap<>())
                    .computeIfAbsent(address.partition(), _ -> new TreeMap<>())
                    .put(address.offset(), rank);
        }
        Map<Integer, Json.Raw> hits = new TreeMap<>();
        ResponseBudget budget = new ResponseBudget();
        for (int i = 0; i < topics.size(); i++) {
            SearchedTopic topic = scope.topics().get(i);
            var partitions = ranks.get(topic);
            if (partitions == null) continue;
            var writer = format.writer(topic.view(), queries.get(i), log.decoder());
            HitReader reader = new HitReader(log, topics.get(i), scope.deadline());
            partitions.forEach((partition, offsets) -> reader.read(partition, offsets.navigableKeySet(), cursor -> {
                int rank = requireNonNull(offsets.get(cursor.offset()));
                SortOrder.Row row = rows.get(rank);
                Map<String, @Nullable Object> hit = new LinkedHashMap<>();
                hit.put(FieldRef.INDEX, topic.view().topic());
                hit.put(FieldRef.ID, HitIds.format(new RecordAddress(partition, cursor.offset())));
                hit.put("_score", score(row.score()));
                writer.accept(cursor, hit);
                if (!row.values().isEmpty()) hit.put("sort", order.print(row));
                String json = Json.line(hit);
                budget.spend(json);
                hits.put(rank, new Json.Raw(json));
            }));
        }
        return List.copyOf(hits.values());
    }

    /// The score with the digits of a `float`. Null for NaN, which stands for no score.
    static Json.@Nullable Raw score(float score) {
        return Float.isNaN(score) ? null : new Json.Raw(Float.toString(Math.min(score, Float.MAX_VALUE)));
    }
}
