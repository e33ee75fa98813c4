package io.chronik.search.query;

import io.chronik.admin.scan.SourceTopic;
import io.chronik.admin.scan.TopicSource;
import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.IndexView;
import io.chronik.search.mapping.Mapping;
import io.chronik.search.mapping.RecordAddress;
import io.chronik.search.mapping.RecordText;
import io.chronik.search.query.hit.HitReader;
import io.chronik.search.query.request.Deadline;
import io.chronik.search.query.scope.FieldRef;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.FieldExistsQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Scorer;
import org.apache.lucene.search.Weight;
import org.apache.lucene.util.Bits;

/// The node indexes records with any schema, but the names of a schema's fields are only for those who may read it. So
/// a field is shown if the caller can decode a sample record that has it.
///
/// @param log reads as the caller
record ReadableFields(IndexView index, TopicSource log, Deadline deadline) {
    private static final Set<String> OF_NO_SCHEMA =
            Set.of(Mapping.PARTITION, Mapping.OFFSET, Mapping.TIMESTAMP, Mapping.KEY, Mapping.VALUE);

    Set<String> paths(SourceTopic topic) throws IOException {
        Set<String> readable = new HashSet<>();
        index.vectors().ifPresent(configured -> readable.add(configured.path()));
        Map<Integer, NavigableMap<Long, List<String>>> samples = new HashMap<>();
        IndexSearcher searcher = new IndexSearcher(index.reader());
        searcher.setQueryCache(null);
        for (String path : index.mapping().fields().keySet()) {
            deadline.check();
            if (OF_NO_SCHEMA.contains(path) || path.startsWith(Mapping.HEADERS + ".")) readable.add(path);
            else
                sample(searcher, path)
                        .ifPresent(address -> samples.computeIfAbsent(address.partition(), _ -> new TreeMap<>())
                                .computeIfAbsent(address.offset(), _ -> new ArrayList<>())
                                .add(path));
        }
        HitReader reader = new HitReader(log, topic, deadline);
        samples.forEach((partition, paths) -> reader.read(partition, paths.navigableKeySet(), record -> {
            RecordText text = RecordText.decode(log.decoder(), topic.name(), null, record.value(), record.headers());
            if (!text.isUndecodable()) readable.addAll(paths.getOrDefault(record.offset(), List.of()));
        }));
        return readable;
    }

    /// From the last segment that has one, because retention deletes old records first.
    private Optional<RecordAddress> sample(IndexSearcher searcher, String path) throws IOException {
        for (FieldKind kind : FieldRef.stored(index.mapping().kinds(path))) {
            Weight exists = searcher.createWeight(
                    searcher.rewrite(new FieldExistsQuery(kind.luceneName(path))), ScoreMode.COMPLETE_NO_SCORES, 1);
            for (LeafReaderContext leaf : index.reader().leaves().reversed()) {
                Scorer scorer = exists.scorer(leaf);
                if (scorer == null) continue;
                Bits live = leaf.reader().getLiveDocs();
                DocIdSetIterator docs = scorer.iterator();
                for (int doc = docs.nextDoc(); doc != DocIdSetIterator.NO_MORE_DOCS; doc = docs.nextDoc()) {
                    if (live == null || live.get(doc))
                        return Optional.of(RecordAddress.of(index.reader(), leaf.docBase + doc));
                }
            }
        }
        return Optional.empty();
    }
}
