package io.chronik.search.query.aggregation;

import io.chronik.search.mapping.SearchRefused;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Groups documents by a key that is derived from each of their values. A document is in a bucket at most once.
final class Buckets {
    private Buckets() {}

    /// Adds the number of documents of each key to `counts`.
    ///
    /// @param keyOf must keep the order of values
    /// @param whenFull the error for more keys than `counts` can hold
    static void count(
            Column column, DocSet docs, LongUnaryOperator keyOf, LongCounts counts, Supplier<SearchRefused> whenFull)
            throws IOException {
        column.forEach(docs, new Column.Visitor() {
            private int lastDoc = -1;
            private long lastKey;

            @Override
            public void visit(int doc, long value) {
                long key = keyOf.applyAsLong(value);
                if ((doc != lastDoc || key != lastKey) && !counts.add(key, 1)) throw whenFull.get();
                lastDoc = doc;
                lastKey = key;
            }
        });
    }

    /// Returns the buckets in the same order, with the results of the nested aggregations.
    static List<Bucket> withResults(
            List<Bucket> buckets, List<Column> columns, DocSet docs, LongUnaryOperator keyOf, Aggregations children)
            throws IOException {
        if (children.isEmpty() || buckets.isEmpty()) return buckets;
        DocList[] lists = new DocList[buckets.size()];
        Arrays.setAll(lists, _ -> new DocList());
        for (int column = 0; column < columns.size(); column++) {
            LongCounts numbers = new LongCounts();
            for (int i = 0; i < lists.length; i++) {
                if (buckets.get(i).column() == column)
                    numbers.add(buckets.get(i).value(), i + 1);
            }
            columns.get(column).forEach(docs, (doc, value) -> {
                int number = numbers.get(keyOf.applyAsLong(value));
                if (number > 0) lists[number - 1].add(doc);
            });
        }
        List<Bucket> filled = new ArrayList<>();
        for (int i = 0; i < lists.length; i++) {
            Bucket bucket = buckets.get(i);
            Map<String, @Nullable Object> results = new LinkedHashMap<>();
            children.addResults(lists[i], results);
            filled.add(new Bucket(bucket.column(), bucket.value(), bucket.docCount(), results));
        }
        return filled;
    }
}
