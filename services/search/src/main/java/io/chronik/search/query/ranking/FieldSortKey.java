package io.chronik.search.query.ranking;

import io.chronik.search.mapping.ExactNumbers;
import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.query.request.Dates;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.request.Numbers;
import io.chronik.search.query.scope.FieldRef;
import io.chronik.search.query.scope.SearchScope;
import io.chronik.search.query.scope.SegmentValues;
import io.chronik.search.query.scope.ValueType;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.DocValuesSkipper;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.SortedSetDocValues;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.NumericUtils;
import org.jspecify.annotations.Nullable;

/// Sorts by the values of a field.
///
/// @param takesLargest which value of an array counts
/// @param substitute the value of documents that have none; if null, they come first or last
/// @param printsDates whether a date is shown as text, rather than in milliseconds
record FieldSortKey(
        String path,
        ValueType type,
        boolean isDescending,
        boolean takesLargest,
        boolean putsMissingFirst,
        @Nullable Object substitute,
        Dates dates,
        boolean printsDates)
        implements SortKey {

    static FieldSortKey of(SearchScope scope, String name, Element options) throws IOException {
        options.allow("order", "missing", "mode", "unmapped_type", "format");
        FieldRef field = scope.field(name);
        if (field.kinds().isEmpty()
                && !options.has("unmapped_type")
                && scope.reader().maxDoc() > 0) {
            throw new SearchRefused(
                    400,
                    "query_shard_exception",
                    "No mapping found for " + Element.quote(name) + " in order to sort on. No record has this field.");
        }
        ValueType type =
                ValueType.of(field, scope.reader()).stream().findFirst().orElse(ValueType.KEYWORD);
        scope.onType(field, type);
        if (options.has("format") && type != ValueType.DATE && !field.kinds().isEmpty())
            throw options.get("format").invalid("applies to dates only");
        boolean isDescending = options.choice("order", "asc", "desc").equals("desc");
        Dates dates = new Dates(options, scope.deadline().nowMs());
        Element missing = options.find("missing").orElse(new Element("missing", "_last"));
        return new FieldSortKey(
                field.path(),
                type,
                isDescending,
                options.has("mode") ? options.choice("mode", "min", "max").equals("max") : isDescending,
                missing.text().equals("_first"),
                List.of("_first", "_last").contains(missing.text()) ? null : parse(type, missing, dates),
                dates,
                options.has("format"));
    }

    @Override
    public boolean needsScores() {
        return false;
    }

    @Override
    public @Nullable Object parse(Element value) {
        return value.value() == null ? null : parse(type, value, dates);
    }

    /// The value that comes before an entry of `search_after` that lies between two values of the type. Such an entry
    /// is from an index in which the field has other numbers.
    Optional<Long> preceding(Element entry) {
        if (entry.value() == null || (type != ValueType.LONG && type != ValueType.DOUBLE)) return Optional.empty();
        if (type == ValueType.DOUBLE) return Numbers.parse(entry.text()).flatMap(this::precedingDouble);
        BigDecimal number = ExactNumbers.nonFinite(entry.text()).isPresent()
                ? BigDecimal.valueOf(entry.text().startsWith("-") ? -Double.MAX_VALUE : Double.MAX_VALUE)
                : entry.number();
        if (Numbers.exactLong(number).isPresent()) return Optional.empty();
        long whole = Numbers.saturated(number.setScale(0, isDescending ? RoundingMode.CEILING : RoundingMode.FLOOR));
        // The last code is that of the documents without a value.
        return Optional.of(isDescending ? Math.max(whole, Long.MIN_VALUE + 1) : Math.min(whole, Long.MAX_VALUE - 1));
    }

    private Optional<Long> precedingDouble(BigDecimal number) {
        double nearest = number.doubleValue() + 0.0;
        if (!Double.isFinite(nearest)) return Optional.empty();
        int order = BigDecimal.valueOf(nearest).compareTo(number);
        if (order == 0) return Optional.empty();
        if (isDescending && order < 0) nearest = Math.nextUp(nearest);
        if (!isDescending && order > 0) nearest = Math.nextDown(nearest);
        return Optional.of(NumericUtils.doubleToSortableLong(nearest));
    }

    private static Object parse(ValueType type, Element value, Dates dates) {
        return type == ValueType.KEYWORD ? new BytesRef(value.text()) : type.parse(value, dates);
    }

    @Override
    public @Nullable Object print(@Nullable Object value) {
        if (value instanceof BytesRef text) return text.utf8ToString();
        if (!(value instanceof Long number)) return null;
        if (type == ValueType.DOUBLE) return type.toDouble(number);
        return printsDates ? dates.print(number) : number;
    }

    @Override
    public int compare(@Nullable Object left, @Nullable Object right) {
        if (left == null || right == null)
            return putsMissingFirst
                    ? Boolean.compare(right == null, left == null)
                    : Boolean.compare(left == null, right == null);
        int order = left instanceof BytesRef text
                ? text.compareTo((BytesRef) right)
                : Long.compare((Long) left, (Long) right);
        return isDescending ? -order : order;
    }

    @Override
    public InSegment open(LeafReader segment, String topic) throws IOException {
        return new Encoding(segment);
    }

    /// A string of the segment has an even code, so the odd codes are free for the strings between them.
    private final class Encoding implements InSegment {
        private final LeafReader segment;
        private final SortedSetDocValues strings;
        private final long missingCode;

        Encoding(LeafReader segment) throws IOException {
            this.segment = segment;
            strings = DocValues.getSortedSet(segment, FieldKind.KEYWORD.luceneName(path));
            missingCode = encode(substitute);
        }

        @Override
        public Codes codes() throws IOException {
            SegmentValues values = new SegmentValues(segment, path, type);
            return (doc, _) -> {
                int count = values.read(doc);
                return count == 0 ? missingCode : code(values.get(takesLargest ? count - 1 : 0));
            };
        }

        @Override
        public long encode(@Nullable Object value) throws IOException {
            if (value == null) return putsMissingFirst ? Long.MIN_VALUE : Long.MAX_VALUE;
            if (!(value instanceof BytesRef text)) return directed((Long) value);
            long ord = strings.lookupTerm(text);
            return directed(ord >= 0 ? 2 * ord : 2 * (-ord - 1) - 1);
        }

        @Override
        public @Nullable Object decode(long code) throws IOException {
            if (code == missingCode) return substitute;
            return type == ValueType.KEYWORD
                    ? BytesRef.deepCopyOf(strings.lookupOrd(directed(code) / 2))
                    : directed(code);
        }

        @Override
        public void bound(long[] lowest, long[] highest) throws IOException {
            Arrays.fill(lowest, Long.MAX_VALUE);
            Arrays.fill(highest, Long.MIN_VALUE);
            boolean isInEveryDoc = false;
            for (FieldKind kind : type.kinds()) {
                DocValuesSkipper blocks = segment.getDocValuesSkipper(kind.luceneName(path));
                if (blocks == null) continue;
                isInEveryDoc |= blocks.docCount() == segment.maxDoc();
                for (blocks.advance(0);
                        blocks.minDocID(0) != DocIdSetIterator.NO_MORE_DOCS;
                        blocks.advance(blocks.maxDocID(0) + 1)) {
                    for (long value : new long[] {blocks.minValue(0), blocks.maxValue(0)})
                        include(
                                code(type.fromDocValue(kind, value)),
                                blocks.minDocID(0),
                                blocks.maxDocID(0),
                                lowest,
                                highest);
                }
            }
            if (!isInEveryDoc) include(missingCode, 0, segment.maxDoc() - 1, lowest, highest);
        }

        private static void include(long code, int firstDoc, int lastDoc, long[] lowest, long[] highest) {
            for (int window = firstDoc / SegmentSort.WINDOW_DOCS;
                    window <= lastDoc / SegmentSort.WINDOW_DOCS;
                    window++) {
                lowest[window] = Math.min(lowest[window], code);
                highest[window] = Math.max(highest[window], code);
            }
        }

        private long code(long value) {
            return directed(type == ValueType.KEYWORD ? 2 * value : value);
        }

        private long directed(long value) {
            return isDescending ? ~value : value;
        }
    }
}
