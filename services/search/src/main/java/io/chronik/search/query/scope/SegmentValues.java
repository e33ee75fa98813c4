package io.chronik.search.query.scope;

import io.chronik.search.mapping.FieldKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.SortedNumericDocValues;
import org.apache.lucene.index.SortedSetDocValues;

/// The values of one field in one segment, as [ValueType] represents them. Documents are read in ascending order.
public final class SegmentValues {
    private final ValueType type;
    private final Source[] numbers;
    private final SortedSetDocValues strings;
    private long[] values = new long[4];

    private record Source(FieldKind kind, SortedNumericDocValues values) {}

    public SegmentValues(LeafReader segment, String path, ValueType type) throws IOException {
        this.type = type;
        String name = type.kinds().getFirst().luceneName(path);
        boolean isKeyword = type == ValueType.KEYWORD;
        strings = isKeyword ? DocValues.getSortedSet(segment, name) : DocValues.emptySortedSet();
        List<Source> present = new ArrayList<>();
        for (FieldKind kind : isKeyword ? List.<FieldKind>of() : type.kinds()) {
            SortedNumericDocValues found = segment.getSortedNumericDocValues(kind.luceneName(path));
            if (found != null) present.add(new Source(kind, found));
        }
        numbers = present.toArray(Source[]::new);
    }

    /// Returns the number of the document's values.
    public int read(int doc) throws IOException {
        int count = 0;
        if (type == ValueType.KEYWORD) {
            if (!strings.advanceExact(doc)) return 0;
            for (int left = strings.docValueCount(); left > 0; left--) set(count++, strings.nextOrd());
            return count;
        }
        for (Source source : numbers) {
            if (!source.values.advanceExact(doc)) continue;
            for (int left = source.values.docValueCount(); left > 0; left--)
                set(count++, type.fromDocValue(source.kind, source.values.nextValue()));
        }
        if (count > 1 && numbers.length > 1) Arrays.sort(values, 0, count);
        return count;
    }

    /// The values of the document that was read last, in ascending order.
    public long get(int index) {
        return values[index];
    }

    private void set(int index, long value) {
        if (index == values.length) values = Arrays.copyOf(values, 2 * index);
        values[index] = value;
    }
}
