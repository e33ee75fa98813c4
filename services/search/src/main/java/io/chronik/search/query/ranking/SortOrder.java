package io.chronik.search.query.ranking;

import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.scope.FieldRef;
import io.chronik.search.query.scope.SearchScope;
import io.chronik.search.query.scope.SearchedTopic;
import io.chronik.search.query.scope.ValueType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.lucene.index.DocValuesSkipper;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Scorer;
import org.apache.lucene.search.Weight;
import org.apache.lucene.util.FixedBitSet;
import org.apache.lucene.util.NumericUtils;
import org.jspecify.annotations.Nullable;

/// The keys `sort` and `search_after` of a request. Documents that tie are in the order of the index.
public final class SortOrder {
    private static final int MAX_KEYS = 16;

    private final SearchScope scope;
    private final List<SortKey> keys = new ArrayList<>();
    private final @Nullable List<@Nullable Object> after;
    private final boolean needsScores;

    /// The first key whose value in `search_after` is one that no document can have. The later keys then decide
    /// nothing.
    private int inexactKey = MAX_KEYS;

    /// @param doc numbered as in the scope
    /// @param score NaN if scores were not computed
    /// @param values of the sort keys
    public record Row(int doc, float score, List<@Nullable Object> values) {}

    public SortOrder(SearchScope scope, Element request) throws IOException {
        this.scope = scope;
        for (Element entry : request.items("sort")) {
            for (Element key : entry.isObject() ? entry.members() : List.of(new Element(entry.text(), Map.of()))) {
                if (keys.size() == MAX_KEYS)
                    throw SearchRefused.invalid("[sort] may have at most " + MAX_KEYS + " keys.");
                keys.add(key(
                        key.name(), new Element("sort", key.isObject() ? key.value() : Map.of("order", key.text()))));
            }
        }
        after = request.has("search_after") ? parseAfter(request.get("search_after")) : null;
        needsScores = request.flag("track_scores", false) || keys.stream().anyMatch(SortKey::needsScores);
    }

    private SortKey key(String name, Element options) throws IOException {
        if (!BuiltInSortKey.NAMES.contains(name)) return FieldSortKey.of(scope, name, options);
        if (name.equals(FieldRef.ID))
            scope.topics().forEach(topic -> topic.coverage().onBuiltIn(name));
        String order = options.allow("order").has("order")
                ? options.choice("order", "asc", "desc")
                : name.equals(BuiltInSortKey.SCORE) ? "desc" : "asc";
        return new BuiltInSortKey(name, order.equals("desc"));
    }

    private List<@Nullable Object> parseAfter(Element array) {
        List<Element> items = array.items();
        if (keys.isEmpty()) throw array.invalid("requires [sort]");
        if (items.size() != keys.size())
            throw array.invalid("has " + items.size() + " values, but [sort] has " + keys.size() + " keys");
        List<@Nullable Object> values = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            Optional<Long> preceding =
                    keys.get(i) instanceof FieldSortKey key ? key.preceding(items.get(i)) : Optional.empty();
            if (preceding.isPresent()) inexactKey = Math.min(inexactKey, i);
            values.add(preceding.isPresent() ? preceding.get() : keys.get(i).parse(items.get(i)));
        }
        return values;
    }

    /// Whether this is the default order, which [ScoreRanking] finds faster.
    public boolean isByScore() {
        return keys.isEmpty()
                || (after == null && keys.equals(List.of(new BuiltInSortKey(BuiltInSortKey.SCORE, true))));
    }

    /// How each key that is a field is compared. A key is missing if no record has its field.
    public Map<String, ValueType> types() {
        Map<String, ValueType> types = new TreeMap<>();
        for (SortKey key : keys) {
            if (key instanceof FieldSortKey field
                    && !scope.field(field.path()).kinds().isEmpty()) types.put(field.path(), field.type());
        }
        return types;
    }

    /// Whether both types put the field's values in the same order.
    public boolean sortsAlike(String path, ValueType one, ValueType other) throws IOException {
        return one == other
                || (EnumSet.of(one, other).equals(EnumSet.of(ValueType.LONG, ValueType.DOUBLE))
                        && !scope.field(path).hasLargeIntegers(scope.reader()));
    }

    /// The row of a hit of [ScoreRanking].
    public Row row(ScoreDoc hit) {
        long score = NumericUtils.floatToSortableInt(hit.score);
        return new Row(hit.doc, hit.score, keys.isEmpty() ? List.of() : List.of(score));
    }

    /// The values for the `sort` of a hit.
    public List<@Nullable Object> print(Row row) {
        List<@Nullable Object> values = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++)
            values.add(keys.get(i).print(row.values().get(i)));
        return values;
    }

    /// @param queries one for each topic of the scope
    /// @param matches the documents that they match
    public List<Row> first(int size, List<Query> queries, FixedBitSet matches) throws IOException {
        boolean[] isRounded = new boolean[keys.size()];
        boolean mayTie = false;
        for (int i = 0; i < isRounded.length; i++) {
            isRounded[i] = keys.get(i) instanceof FieldSortKey key
                    && key.type() == ValueType.DATE
                    && DocValuesSkipper.globalDocCount(scope.reader(), FieldKind.NANOS.luceneName(key.path())) > 0;
            mayTie |= isRounded[i];
        }
        if (!mayTie) return collect(size, queries, matches);
        List<Row> rows = collect(size + 1, queries, matches);
        for (int row = 1; row < rows.size(); row++) warnOfTie(rows.get(row - 1), rows.get(row), isRounded);
        return rows.subList(0, Math.min(size, rows.size()));
    }

    private void warnOfTie(Row left, Row right, boolean[] isRounded) {
        for (int i = 0;
                i < keys.size()
                        && keys.get(i)
                                        .compare(
                                                left.values().get(i),
                                                right.values().get(i))
                                == 0;
                i++) {
            if (isRounded[i] && left.values().get(i) != null && keys.get(i) instanceof FieldSortKey key)
                scope.warnIncomplete("The times in " + Element.quote(key.path())
                        + " were sorted by their milliseconds, so hits within one millisecond may be out of order.");
        }
    }

    private List<Row> collect(int size, List<Query> queries, FixedBitSet matches) throws IOException {
        List<Row> rows = new ArrayList<>();
        if (size == 0) return rows;
        Map<SearchedTopic, Weight> weights = new HashMap<>();
        for (int i = 0; needsScores && i < queries.size(); i++) {
            IndexSearcher searcher = scope.topics().get(i).searcher();
            weights.put(
                    scope.topics().get(i),
                    searcher.createWeight(searcher.rewrite(queries.get(i)), ScoreMode.COMPLETE, 1));
        }
        for (LeafReaderContext segment : scope.reader().leaves()) {
            if (segment.reader().maxDoc() == 0) continue;
            SearchedTopic topic = scope.topicOf(segment.docBase);
            List<SortKey.InSegment> encodings = new ArrayList<>();
            for (SortKey key : keys)
                encodings.add(key.open(segment.reader(), topic.view().topic()));
            long[] start = encode(encodings, after);
            if (start != null && inexactKey < start.length)
                Arrays.fill(start, inexactKey + 1, start.length, Long.MAX_VALUE);
            var sort = new SegmentSort(
                    encodings,
                    size,
                    start,
                    encode(encodings, rows.size() < size ? null : rows.getLast().values()));
            Weight weight = weights.get(topic);
            if (weight == null) {
                sort.visitByWindow(segment, matches, scope.deadline());
            } else {
                List<LeafReaderContext> own = topic.searcher().getLeafContexts();
                Scorer scorer = weight.scorer(own.get(ReaderUtil.subIndex(segment.docBase - topic.docBase(), own)));
                if (scorer != null) sort.visitWithScores(segment, matches, scorer, scope.deadline());
            }
            for (long[] codes : sort.rows()) rows.add(decode(encodings, codes, segment.docBase));
            rows.sort(this::compare);
            rows.subList(Math.min(size, rows.size()), rows.size()).clear();
        }
        return rows;
    }

    private static long @Nullable [] encode(List<SortKey.InSegment> encodings, @Nullable List<@Nullable Object> values)
            throws IOException {
        if (values == null) return null;
        long[] codes = new long[encodings.size()];
        for (int i = 0; i < codes.length; i++) codes[i] = encodings.get(i).encode(values.get(i));
        return codes;
    }

    private Row decode(List<SortKey.InSegment> encodings, long[] codes, int docBase) throws IOException {
        int count = encodings.size();
        List<@Nullable Object> values = new ArrayList<>();
        for (int i = 0; i < count; i++) values.add(encodings.get(i).decode(codes[i]));
        float score = needsScores ? Float.intBitsToFloat((int) codes[count + 1]) : Float.NaN;
        return new Row(docBase + (int) codes[count], score, values);
    }

    private int compare(Row left, Row right) {
        for (int i = 0; i < keys.size(); i++) {
            int order = keys.get(i).compare(left.values().get(i), right.values().get(i));
            if (order != 0) return order;
        }
        return Integer.compare(left.doc(), right.doc());
    }
}
