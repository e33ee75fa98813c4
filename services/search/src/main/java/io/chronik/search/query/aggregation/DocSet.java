package io.chronik.search.query.aggregation;

import java.util.function.IntSupplier;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.FixedBitSet;

/// Documents of a search, numbered as in its scope.
interface DocSet {
    int size();

    /// The documents in ascending order, and then `Integer.MAX_VALUE`.
    IntSupplier iterator();

    static DocSet of(FixedBitSet bits) {
        int size = bits.cardinality();
        return new DocSet() {
            @Override
            public int size() {
                return size;
            }

            @Override
            public IntSupplier iterator() {
                return new BitSetIterator(bits, size)::nextDoc;
            }
        };
    }
}
