package io.chronik.search.query.hit;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.search.mapping.IndexView;
import io.chronik.search.mapping.Mapping;
import io.chronik.search.mapping.RecordText;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.request.SearchDeadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.lucene.search.Query;
import org.jspecify.annotations.Nullable;

/// Writes the parts of a hit that come from its record, as the keys `_source` and `highlight` of a request say.
public final class HitFormat {
    private final SourceFilter source;
    private final Optional<Highlighter> highlighter;
    private final SearchDeadline deadline;

    public HitFormat(Element request, SearchDeadline deadline) {
        source = SourceFilter.of(request);
        highlighter = request.find("highlight").map(Highlighter::new);
        this.deadline = deadline;
    }

    /// Returns a function that adds the cursor's record to a hit of this topic.
    public BiConsumer<CommittedRecords, Map<String, @Nullable Object>> writer(
            IndexView index, Query query, RecordDecoder decoder) {
        Optional<QueryWords> words = highlighter.map(_ -> new QueryWords(query, index.analyzer()));
        return (cursor, hit) -> {
            RecordText record =
                    RecordText.decode(decoder, index.topic(), cursor.key(), cursor.value(), cursor.headers());
            hit.put(Mapping.PARTITION, cursor.partition());
            hit.put(Mapping.OFFSET, cursor.offset());
            hit.put(Mapping.TIMESTAMP, cursor.timestampMs() < 0 ? null : cursor.timestampMs());
            hit.put(Mapping.KEY, record.key());
            Map<String, String> headers = new LinkedHashMap<>();
            record.headers().forEach(header -> headers.put(header.getKey(), header.getValue()));
            if (!headers.isEmpty()) hit.put(Mapping.HEADERS, headers);
            if (record.isUndecodable()) hit.put("_undecodable", true);

            if (source.isEnabled())
                hit.put("_source", source.apply(HitDocument.of(record).source()));
            // The query names the fields of the typed form.
            words.map(wanted -> highlight(
                            HitDocument.of(RecordText.typed(
                                    decoder, index.topic(), cursor.key(), cursor.value(), cursor.headers())),
                            wanted))
                    .filter(fields -> !fields.isEmpty())
                    .ifPresent(fields -> hit.put("highlight", fields));
        };
    }

    private Map<String, List<String>> highlight(HitDocument document, QueryWords words) {
        try {
            return highlighter.orElseThrow().highlight(document, words, deadline);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
