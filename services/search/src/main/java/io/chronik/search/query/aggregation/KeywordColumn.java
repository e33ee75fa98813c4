package io.chronik.search.query.aggregation;

import io.chronik.search.mapping.ExactNumbers;
import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.IsoDates;
import io.chronik.search.query.scope.SearchScope;
import io.chronik.search.query.scope.ValueType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.FilterLeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.OrdinalMap;
import org.apache.lucene.index.SortedSetDocValues;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.FixedBitSet;
import org.apache.lucene.util.IOFunction;
import org.apache.lucene.util.LongValues;
import org.apache.lucene.util.packed.PackedInts;
import org.jspecify.annotations.Nullable;

/// A column of strings. A value is the position of its string among those of all segments. Only the strings of the
/// matching documents are numbered, so a narrow query stays fast on a field with millions of strings.
final class KeywordColumn extends Column {
    /// To number this many strings of a segment costs less than to find out which of them are needed.
    private static final int FEW_STRINGS = 2_048;

    private final Optional<String> missing;
    private final Skipped skipped;
    private final Supplier<DocSet> matches;
    private final List<FixedBitSet> needed = new ArrayList<>();
    /// One for each segment, and a last one for [#missing].
    private final List<IOFunction<Long, BytesRef>> dictionaries = new ArrayList<>();
    private @Nullable OrdinalMap positions;

    /// The strings that another column has as its values.
    record Skipped(boolean numbers, boolean dates) {
        boolean includes(String text) {
            return (numbers && ExactNumbers.isQuotedNumber(text))
                    || (dates && IsoDates.parse(text).isPresent());
        }
    }

    KeywordColumn(SearchScope scope, String path, Optional<String> missing, Skipped skipped, Supplier<DocSet> matches) {
        super(scope, path, ValueType.KEYWORD, Optional.empty());
        this.missing = missing;
        this.skipped = skipped;
        this.matches = matches;
    }

    @Override
    void forEach(DocSet docs, Visitor visitor) throws IOException {
        OrdinalMap all = positions();
        long missingValue = missing.isEmpty()
                ? -1
                : all.getGlobalOrds(dictionaries.size() - 1).get(0);
        scan(docs, missing.map(_ -> -1L), segment -> {
            LongValues inScope = all.getGlobalOrds(segment.ord);
            FixedBitSet kept = needed.get(segment.ord);
            return (doc, ord) -> {
                if (ord < 0) visitor.visit(doc, missingValue);
                else if (kept.get((int) ord)) visitor.visit(doc, inScope.get(ord));
            };
        });
    }

    @Override
    int denseLimit() throws IOException {
        return Math.toIntExact(positions().getValueCount());
    }

    @Override
    Object key(long value) throws IOException {
        OrdinalMap all = positions();
        return dictionaries
                .get(all.getFirstSegmentNumber(value))
                .apply(all.getFirstSegmentOrd(value))
                .utf8ToString();
    }

    private OrdinalMap positions() throws IOException {
        if (positions != null) return positions;
        for (LeafReaderContext segment : scope.reader().leaves()) {
            SortedSetDocValues strings = DocValues.getSortedSet(segment.reader(), FieldKind.KEYWORD.luceneName(path));
            dictionaries.add(strings::lookupOrd);
            needed.add(new FixedBitSet(Math.toIntExact(strings.getValueCount())));
        }
        if (needed.stream().allMatch(ords -> ords.length() <= FEW_STRINGS)) {
            needed.stream().filter(ords -> ords.length() > 0).forEach(ords -> ords.set(0, ords.length()));
        } else {
            scan(matches.get(), Optional.empty(), segment -> {
                FixedBitSet ords = needed.get(segment.ord);
                return (_, ord) -> ords.set((int) ord);
            });
        }
        if (skipped.numbers() || skipped.dates()) dropSkipped();
        dictionaries.add(_ -> new BytesRef(missing.orElseThrow()));
        needed.add(new FixedBitSet(1));
        if (missing.isPresent()) needed.getLast().set(0);

        TermsEnum[] strings = new TermsEnum[needed.size()];
        Arrays.setAll(strings, i -> new NeededStrings(dictionaries.get(i), needed.get(i)));
        long[] sizes = needed.stream().mapToLong(FixedBitSet::cardinality).toArray();
        positions = OrdinalMap.build(null, strings, sizes, PackedInts.DEFAULT);
        return positions;
    }

    private void dropSkipped() throws IOException {
        for (int segment = 0; segment < needed.size(); segment++) {
            FixedBitSet ords = needed.get(segment);
            for (int ord = 0; ord < ords.length(); ord++) {
                if (ord % FEW_STRINGS == 0) scope.deadline().check();
                if (ords.get(ord)
                        && skipped.includes(
                                dictionaries.get(segment).apply((long) ord).utf8ToString())) ords.clear(ord);
            }
        }
    }

    /// Has only the methods that [OrdinalMap] calls.
    private final class NeededStrings extends FilterLeafReader.FilterTermsEnum {
        private final IOFunction<Long, BytesRef> dictionary;
        private final BitSetIterator ords;
        private int visited;

        NeededStrings(IOFunction<Long, BytesRef> dictionary, FixedBitSet needed) {
            super(TermsEnum.EMPTY);
            this.dictionary = dictionary;
            ords = new BitSetIterator(needed, 0);
        }

        @Override
        public @Nullable BytesRef next() throws IOException {
            if (++visited % FEW_STRINGS == 0) scope.deadline().check();
            return ords.nextDoc() == DocIdSetIterator.NO_MORE_DOCS ? null : dictionary.apply(ord());
        }

        @Override
        public long ord() {
            return ords.docID();
        }
    }
}
