package io.chronik.search.query;

import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.scan.TopicSource;
import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.Gap;
import io.chronik.search.mapping.IndexView;
import io.chronik.search.mapping.Mapping;
import io.chronik.search.mapping.RecordAddress;
import io.chronik.search.mapping.RecordText;
import io.chronik.search.query.hit.HitReader;
import io.chronik.search.query.request.SearchDeadline;
import io.chronik.search.query.scope.FieldAccess;
import io.chronik.search.query.scope.FieldRef;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.FieldExistsQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Scorer;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.search.Weight;
import org.apache.lucene.util.Bits;

/// The node indexes records with any schema, but the names of a schema's fields are only for those who may read it. So
/// a field is shown if the caller can decode a sample record that has it.
///
/// @param log reads as the caller
record ReadableFields(IndexView index, TopicSource log, ScannedTopic topic, SearchDeadline deadline)
        implements FieldAccess {
    private static final Set<String> OF_NO_SCHEMA =
            Set.of(Mapping.PARTITION, Mapping.OFFSET, Mapping.TIMESTAMP, Mapping.KEY, Mapping.VALUE, Mapping.OVERFLOW);

    @Override
    public Set<String> readable(Collection<String> paths) {
        try {
            return decodable(paths);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Set<String> decodable(Collection<String> wanted) throws IOException {
        Set<String> readable = new HashSet<>();
        List<String> pending = new ArrayList<>();
        for (String path : wanted) {
            if (isOfNoSchema(path)) readable.add(path);
            else pending.add(path);
        }
        // The index learns of retention and compaction later, so a sample may have to be replaced.
        Set<RecordAddress> removed = new HashSet<>();
        Map<Integer, Long> starts = new HashMap<>();
        HitReader reader = new HitReader(log, topic, deadline);
        while (!pending.isEmpty()) {
            var samples = samples(
                    pending,
                    address -> address.offset() >= starts.getOrDefault(address.partition(), 0L)
                            && !removed.contains(address));
            pending.clear();
            samples.forEach((partition, unread) -> {
                reader.read(partition, new TreeSet<>(unread.keySet()), record -> {
                    RecordText text =
                            RecordText.decode(log.decoder(), topic.name(), null, record.value(), record.headers());
                    List<String> paths = unread.remove(record.offset());
                    if (paths != null && !text.isUndecodable()) readable.addAll(paths);
                });
                if (unread.isEmpty()) return;
                starts.put(
                        partition,
                        log.ranges(topic, List.of(partition)).getFirst().start());
                unread.keySet().forEach(offset -> removed.add(new RecordAddress(partition, offset)));
                unread.values().forEach(pending::addAll);
            });
        }
        return readable;
    }

    /// The topic's settings name the field of its vectors.
    private boolean isOfNoSchema(String path) {
        return OF_NO_SCHEMA.contains(path)
                || path.startsWith(Mapping.HEADERS + ".")
                || index.vectors()
                        .filter(vectors -> vectors.path().equals(path))
                        .isPresent();
    }

    /// The paths by the partition and offset of their sample.
    private Map<Integer, Map<Long, List<String>>> samples(List<String> paths, Predicate<RecordAddress> mayBeInLog)
            throws IOException {
        Map<Integer, Map<Long, List<String>>> samples = new HashMap<>();
        IndexSearcher searcher = new IndexSearcher(index.reader());
        searcher.setQueryCache(null);
        for (String path : paths) {
            deadline.check();
            sample(searcher, path, mayBeInLog)
                    .ifPresent(address -> samples.computeIfAbsent(address.partition(), _ -> new HashMap<>())
                            .computeIfAbsent(address.offset(), _ -> new ArrayList<>())
                            .add(path));
        }
        return samples;
    }

    /// A sample from the last segment that has one, because retention deletes old records first.
    private Optional<RecordAddress> sample(IndexSearcher searcher, String path, Predicate<RecordAddress> mayBeInLog)
            throws IOException {
        List<Query> havingField = new ArrayList<>();
        for (FieldKind kind : FieldRef.stored(index.mapping().kinds(path)))
            havingField.add(new FieldExistsQuery(kind.luceneName(path)));
        havingField.add(new TermQuery(Gap.OVERFLOW.term(path)));
        for (Query query : havingField) {
            Weight exists = searcher.createWeight(searcher.rewrite(query), ScoreMode.COMPLETE_NO_SCORES, 1);
            for (LeafReaderContext leaf : index.reader().leaves().reversed()) {
                Scorer scorer = exists.scorer(leaf);
                if (scorer == null) continue;
                Bits live = leaf.reader().getLiveDocs();
                DocIdSetIterator docs = scorer.iterator();
                for (int doc = docs.nextDoc(); doc != DocIdSetIterator.NO_MORE_DOCS; doc = docs.nextDoc()) {
                    if (live != null && !live.get(doc)) continue;
                    RecordAddress address = RecordAddress.of(index.reader(), leaf.docBase + doc);
                    if (mayBeInLog.test(address)) return Optional.of(address);
                }
            }
        }
        return Optional.empty();
    }
}
