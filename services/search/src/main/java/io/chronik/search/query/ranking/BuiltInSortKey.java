package io.chronik.search.query.ranking;

import static java.util.Objects.requireNonNull;

import io.chronik.protocol.Json;
import io.chronik.search.mapping.Mapping;
import io.chronik.search.mapping.RecordAddress;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.request.Numbers;
import io.chronik.search.query.scope.FieldRef;
import io.chronik.search.query.scope.HitIds;
import io.chronik.search.query.scope.SegmentValues;
import io.chronik.search.query.scope.ValueType;
import java.io.IOException;
import java.util.Set;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.NumericUtils;
import org.jspecify.annotations.Nullable;

/// Sorts by `_score`, by `_index`, or in the order of the log: `_id`, `_doc` and `_shard_doc`. Unlike Lucene's document
/// numbers, that order is the same on every node and after every merge.
record BuiltInSortKey(String name, boolean isDescending) implements SortKey {
    static final String SCORE = "_score";
    static final Set<String> NAMES = Set.of(SCORE, FieldRef.INDEX, FieldRef.ID, "_doc", "_shard_doc");

    /// Keeps positions exact in JavaScript for up to 512 partitions.
    private static final int OFFSET_BITS = 44;

    @Override
    public boolean needsScores() {
        return name.equals(SCORE);
    }

    @Override
    public Object parse(Element value) {
        return switch (name) {
            case SCORE -> (long) NumericUtils.floatToSortableInt(value.number().floatValue());
            case FieldRef.INDEX -> new BytesRef(value.text());
            case FieldRef.ID ->
                HitIds.parse(value.text())
                        .map(address -> position(address.partition(), address.offset()))
                        .orElseThrow(() -> value.invalid("must have an _id of the form PARTITION-OFFSET"));
            default -> Numbers.saturated(value.number());
        };
    }

    @Override
    public Object print(@Nullable Object value) {
        if (value instanceof BytesRef topic) return topic.utf8ToString();
        long number = (Long) requireNonNull(value);
        return switch (name) {
            case SCORE ->
                new Json.Raw(Float.toString(Math.min(Float.MAX_VALUE, NumericUtils.sortableIntToFloat((int) number))));
            case FieldRef.ID ->
                HitIds.format(new RecordAddress((int) (number >> OFFSET_BITS), number & ((1L << OFFSET_BITS) - 1)));
            default -> number;
        };
    }

    @Override
    public int compare(@Nullable Object left, @Nullable Object right) {
        int order = left instanceof BytesRef topic
                ? topic.compareTo((BytesRef) requireNonNull(right))
                : Long.compare((Long) requireNonNull(left), (Long) requireNonNull(right));
        return isDescending ? -order : order;
    }

    @Override
    public InSegment open(LeafReader segment, String topic) {
        boolean isTopic = name.equals(FieldRef.INDEX);
        return new InSegment() {
            @Override
            public Codes codes() throws IOException {
                if (isTopic) return (_, _) -> 0;
                if (needsScores()) return (_, score) -> directed(NumericUtils.floatToSortableInt(score));
                var partitions = new SegmentValues(segment, Mapping.PARTITION, ValueType.LONG);
                var offsets = new SegmentValues(segment, Mapping.OFFSET, ValueType.LONG);
                return (doc, _) -> {
                    partitions.read(doc);
                    offsets.read(doc);
                    return directed(position(partitions.get(0), offsets.get(0)));
                };
            }

            @Override
            public long encode(@Nullable Object value) {
                return isTopic ? compare(value, new BytesRef(topic)) : directed((Long) requireNonNull(value));
            }

            @Override
            public Object decode(long code) {
                return isTopic ? new BytesRef(topic) : directed(code);
            }
        };
    }

    private long directed(long value) {
        return isDescending ? ~value : value;
    }

    private static long position(long partition, long offset) {
        return (partition << OFFSET_BITS) + offset;
    }
}
