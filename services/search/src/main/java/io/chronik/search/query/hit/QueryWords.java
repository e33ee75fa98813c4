package io.chronik.search.query.hit;

import io.chronik.search.mapping.FieldKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.OffsetAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;
import org.apache.lucene.analysis.tokenattributes.TermToBytesRefAttribute;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.PhraseQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.QueryVisitor;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.BytesRefIterator;
import org.apache.lucene.util.automaton.ByteRunAutomaton;

/// The words, patterns and phrases that a query looks for, without those that it excludes.
final class QueryWords {
    /// The rest of a longer text is not highlighted.
    private static final int MAX_CHARS = 1_000_000;

    private final Analyzer analyzer;
    private final Map<String, Wanted> byPath = new HashMap<>();
    private final Wanted inAnyField = new Wanted();

    /// The characters [start, end) of a text.
    record Span(int start, int end) {}

    private record Word(BytesRef bytes, Span span) {}

    private static final class Wanted {
        final Set<BytesRef> words = new HashSet<>();
        final List<ByteRunAutomaton> patterns = new ArrayList<>();
        final List<ByteRunAutomaton> wholeValues = new ArrayList<>();
        final Set<PhraseQuery> phrases = new HashSet<>();
    }

    QueryWords(Query query, Analyzer analyzer) {
        this.analyzer = analyzer;
        query.visit(new QueryVisitor() {
            @Override
            public void consumeTerms(Query leaf, Term... terms) {
                for (Term term : terms) {
                    add(FieldKind.TEXT, term.field(), wanted -> {
                        if (leaf instanceof PhraseQuery phrase && phrase.getSlop() == 0) wanted.phrases.add(phrase);
                        else wanted.words.add(term.bytes());
                    });
                }
            }

            @Override
            public void consumeTermsMatching(Query leaf, String field, Supplier<ByteRunAutomaton> automaton) {
                if (leaf instanceof TermInSetQuery set) {
                    add(FieldKind.TEXT, field, wanted -> addAll(set, wanted.words));
                } else {
                    add(FieldKind.TEXT, field, wanted -> wanted.patterns.add(automaton.get()));
                    add(FieldKind.KEYWORD, field, wanted -> wanted.wholeValues.add(automaton.get()));
                }
            }
        });
    }

    /// The matches in a string of the field, in order and without overlaps.
    ///
    /// @param requiresField whether only the clauses for this field count
    List<Span> find(String path, boolean requiresField, String text) throws IOException {
        Wanted wanted = requiresField ? byPath.get(path) : inAnyField;
        if (wanted == null) return new ArrayList<>();
        NavigableMap<Integer, Word> words = analyze(text.substring(0, Math.min(text.length(), MAX_CHARS)));
        NavigableMap<Integer, Span> found = new TreeMap<>();
        words.forEach((position, word) -> {
            if (wanted.words.contains(word.bytes()) || accepts(wanted.patterns, word.bytes()))
                found.put(position, word.span());
            for (PhraseQuery phrase : wanted.phrases) findPhrase(phrase, position, words, found);
        });
        if (found.isEmpty() && !text.isEmpty() && accepts(wanted.wholeValues, new BytesRef(text)))
            return new ArrayList<>(List.of(new Span(0, text.length())));
        List<Span> spans = new ArrayList<>();
        for (Span span : found.values()) {
            // The pairs of characters of the CJK analyzer overlap.
            boolean overlaps =
                    !spans.isEmpty() && span.start() < spans.getLast().end();
            spans.add(overlaps ? new Span(spans.removeLast().start(), span.end()) : span);
        }
        return spans;
    }

    private static void findPhrase(PhraseQuery phrase, int start, Map<Integer, Word> words, Map<Integer, Span> found) {
        Term[] terms = phrase.getTerms();
        int[] positions = phrase.getPositions();
        Map<Integer, Span> parts = new HashMap<>();
        for (int i = 0; i < terms.length; i++) {
            int position = start + positions[i] - positions[0];
            Word word = words.get(position);
            if (word == null || !word.bytes().bytesEquals(terms[i].bytes())) return;
            parts.put(position, word.span());
        }
        found.putAll(parts);
    }

    private static boolean accepts(List<ByteRunAutomaton> patterns, BytesRef bytes) {
        return patterns.stream().anyMatch(pattern -> pattern.run(bytes.bytes, bytes.offset, bytes.length));
    }

    private NavigableMap<Integer, Word> analyze(String text) throws IOException {
        NavigableMap<Integer, Word> words = new TreeMap<>();
        try (TokenStream tokens = analyzer.tokenStream("", text)) {
            var bytes = tokens.getAttribute(TermToBytesRefAttribute.class);
            var increment = tokens.addAttribute(PositionIncrementAttribute.class);
            var offsets = tokens.addAttribute(OffsetAttribute.class);
            tokens.reset();
            for (int position = -1; tokens.incrementToken(); ) {
                position += increment.getPositionIncrement();
                Span span = new Span(offsets.startOffset(), offsets.endOffset());
                words.put(position, new Word(BytesRef.deepCopyOf(bytes.getBytesRef()), span));
            }
            tokens.end();
        }
        return words;
    }

    private void add(FieldKind kind, String luceneField, Consumer<Wanted> change) {
        String prefix = kind.luceneName("");
        if (!luceneField.startsWith(prefix)) return;
        change.accept(byPath.computeIfAbsent(luceneField.substring(prefix.length()), _ -> new Wanted()));
        change.accept(inAnyField);
    }

    private static void addAll(TermInSetQuery set, Set<BytesRef> words) {
        try {
            BytesRefIterator terms = set.getBytesRefIterator();
            for (BytesRef term = terms.next(); term != null; term = terms.next()) words.add(BytesRef.deepCopyOf(term));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
