package io.chronik.search.mapping;

import java.util.BitSet;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.SortedNumericDocValuesField;
import org.apache.lucene.document.SortedSetDocValuesField;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.StringHelper;

/// What an index knows of one path. It turns the path's values into Lucene fields.
final class MappedField {
    /// Elasticsearch's `ignore_above`.
    private static final int MAX_KEYWORD_CHARS = 256;

    private static final int MAX_KEY_CHARS = 8_192;
    private static final int SENTENCE_WORDS = 5;
    private static final int SKETCH_BITS = 8_192;
    /// About 5,000 different sentences set this many bits.
    private static final int PROSE_BITS = 3_750;

    private static final FieldKind[] KINDS = FieldKind.values();

    private final String[] names = new String[KINDS.length];
    private final Set<FieldKind> kinds = EnumSet.noneOf(FieldKind.class);
    private final BitSet sentences = new BitSet();
    private final boolean isKey;
    private final boolean keepsKeyword;
    private final Runnable onChange;
    private int sentenceBits;
    private boolean isProse;

    /// @param keepsKeyword whether the field has a keyword even if it holds prose
    MappedField(String path, Mapping known, boolean keepsKeyword, Runnable onChange) {
        for (FieldKind kind : KINDS) names[index(kind)] = kind.luceneName(path);
        kinds.addAll(known.kinds(path));
        isProse = known.prosePaths().contains(path);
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

    void addNumber(FieldKind kind, long number, List<IndexableField> document) {
        document.add(SortedNumericDocValuesField.indexedField(use(kind), number));
    }

    void addText(String text, List<IndexableField> document) {
        document.add(new TextField(use(FieldKind.TEXT), text, Field.Store.NO));
    }

    void addString(String text, List<IndexableField> document) {
        OptionalLong date = isKey ? OptionalLong.empty() : IsoDates.epochMs(text);
        if (date.isPresent()) {
            addNumber(FieldKind.DATE, date.getAsLong(), document);
            if (!kinds.contains(FieldKind.TEXT) && !keepsKeyword) return;
        }
        addText(text, document);
        if (isProse || text.length() > (isKey ? MAX_KEY_CHARS : MAX_KEYWORD_CHARS)) return;
        if (!keepsKeyword && isOneSentenceTooMany(text)) {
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
