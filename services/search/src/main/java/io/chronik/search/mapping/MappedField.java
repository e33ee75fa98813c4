package io.chronik.search.mapping;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.SortedNumericDocValuesField;
import org.apache.lucene.document.SortedSetDocValuesField;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.NumericUtils;
import org.apache.lucene.util.StringHelper;

/// What an index knows of one path. It turns the path's values into Lucene fields.
final class MappedField {

    private static final int MAX_KEY_CHARS = 8_192;
    private static final int SENTENCE_WORDS = 5;
    private static final int SKETCH_BITS = 8_192;
    /// About 5,000 different sentences set this many bits.
    private static final int PROSE_BITS = 3_750;

    private static final FieldKind[] KINDS = FieldKind.values();

    private final String[] names = new String[KINDS.length];
    private final Set<FieldKind> kinds = EnumSet.noneOf(FieldKind.class);
    private final BitSet sentences = new BitSet();
    private final String path;
    private final boolean isKey;
    private final boolean keepsKeyword;
    private final Runnable onChange;
    private int sentenceBits;
    private boolean isProse;
    private boolean isFractional;
    private boolean hasOwnValues;

    /// @param keepsKeyword whether the field has a keyword even if it holds prose
    MappedField(String path, Mapping known, boolean keepsKeyword, Runnable onChange) {
        for (FieldKind kind : KINDS) names[index(kind)] = kind.luceneName(path);
        kinds.addAll(known.kinds(path));
        isProse = known.prosePaths().contains(path);
        isFractional = known.fractionalPaths().contains(path);
        hasOwnValues = !kinds.isEmpty() && !known.copiedPaths().contains(path);
        this.path = path;
        isKey = path.equals(Mapping.KEY);
        this.keepsKeyword = keepsKeyword || isKey;
        this.onChange = onChange;
    }

    Set<FieldKind> kinds() {
        return Collections.unmodifiableSet(EnumSet.copyOf(kinds));
    }

    boolean isProse() {
        return isProse;
    }

    boolean isFractional() {
        return isFractional;
    }

    boolean isCopy() {
        return !hasOwnValues;
    }

    /// Records that the path has a value which is not a copy.
    MappedField own() {
        if (!hasOwnValues) onChange.run();
        hasOwnValues = true;
        return this;
    }

    void add(RecordValues.Value value, List<IndexableField> document) {
        String text = value.text();
        switch (value.form()) {
            case STRING -> addString(text, document);
            case LITERAL, BYTES -> addWords(text, document);
            case INTEGER -> addNumber(FieldKind.LONG, value.number(), document);
            case BOOLEAN -> addNumber(FieldKind.BOOLEAN, value.number(), document);
            case NUMBER -> use(addDigits(text, document));
        }
    }

    void addNumber(FieldKind kind, long number, List<IndexableField> document) {
        document.add(SortedNumericDocValuesField.indexedField(use(kind), number));
    }

    void addText(String text, List<IndexableField> document) {
        document.add(new TextField(use(FieldKind.TEXT), text, Field.Store.NO));
    }

    /// A number in quotes gets doc values but no kind, so it counts as a number once the path has one without quotes.
    private void addString(String text, List<IndexableField> document) {
        Optional<Instant> time = IsoDates.parse(text);
        if (time.isPresent()) {
            addTime(time.get(), document);
            if (!kinds.contains(FieldKind.TEXT) && !keepsKeyword) return;
        } else if (ExactNumbers.isQuotedNumber(text)) {
            var _ = addDigits(text, document);
        }
        addWords(text, document);
    }

    private void addTime(Instant time, List<IndexableField> document) {
        int nanos = time.get(ChronoField.NANO_OF_SECOND);
        if (nanos % 1_000_000 == 0 || !IsoDates.fitsNanos(time)) {
            addNumber(FieldKind.DATE, time.toEpochMilli(), document);
        } else {
            use(FieldKind.DATE);
            addDocValue(FieldKind.NANOS, time.getEpochSecond() * 1_000_000_000 + nanos, document);
        }
    }

    /// Returns the kind that a mapping lists for the number.
    private FieldKind addDigits(String text, List<IndexableField> document) {
        FieldKind kind = ExactNumbers.nonFinite(text).isPresent() ? FieldKind.DOUBLE : ExactNumbers.kindOf(text);
        if (kind == FieldKind.LONG) {
            addDocValue(kind, Long.parseLong(text), document);
            return kind;
        }
        // Adding zero turns -0.0 into 0.0.
        double nearest = Double.parseDouble(text) + 0.0;
        boolean isExact = kind == FieldKind.DOUBLE;
        addDocValue(isExact ? kind : FieldKind.ROUNDED, NumericUtils.doubleToSortableLong(nearest), document);
        if (!isExact)
            document.add(SortedSetDocValuesField.indexedField(
                    names[index(kind)], ExactNumbers.sortable(new BigDecimal(text))));
        boolean isSmallInteger =
                isExact && nearest == Math.rint(nearest) && Math.abs(nearest) <= ExactNumbers.MAX_SAFE_INTEGER;
        if (!isFractional && !isSmallInteger) {
            isFractional = true;
            onChange.run();
        }
        return FieldKind.DOUBLE;
    }

    private void addDocValue(FieldKind kind, long number, List<IndexableField> document) {
        document.add(SortedNumericDocValuesField.indexedField(names[index(kind)], number));
    }

    /// Adds the string as text and as a keyword, whatever it looks like.
    void addWords(String text, List<IndexableField> document) {
        addText(text, document);
        if (isProse) return;
        if (text.length() > (isKey ? MAX_KEY_CHARS : Mapping.MAX_KEYWORD_CHARS)) {
            document.add(Gap.LONG_STRING.field(path));
        } else if (!keepsKeyword && isOneSentenceTooMany(text)) {
            isProse = true;
            kinds.remove(FieldKind.KEYWORD);
            onChange.run();
        } else {
            document.add(SortedSetDocValuesField.indexedField(use(FieldKind.KEYWORD), new BytesRef(text)));
        }
    }

    /// Records that the path has a value of this kind, and returns its Lucene field's name.
    String use(FieldKind kind) {
        if (kinds.add(kind)) onChange.run();
        return names[index(kind)];
    }

    /// A keyword stores each different value once, so for prose it would be a second copy of the topic.
    private boolean isOneSentenceTooMany(String text) {
        int at = -1;
        for (int words = 1; words < SENTENCE_WORDS; words++) {
            at = text.indexOf(' ', at + 1);
            if (at < 0) return false;
        }
        int bit = Math.floorMod(StringHelper.murmurhash3_x86_32(new BytesRef(text), 0), SKETCH_BITS);
        if (!sentences.get(bit)) sentenceBits++;
        sentences.set(bit);
        return sentenceBits > PROSE_BITS;
    }

    @SuppressWarnings("EnumOrdinal") // Never stored.
    private static int index(FieldKind kind) {
        return kind.ordinal();
    }
}
