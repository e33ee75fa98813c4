package io.chronik.search.query.clause;

import io.chronik.base.Cap;
import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.FieldQueries;
import io.chronik.search.mapping.Mapping;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.request.SearchDeadline;
import io.chronik.search.query.scope.FieldRef;
import io.chronik.search.query.scope.SearchScope;
import io.chronik.search.query.scope.SearchedTopic;
import io.chronik.search.query.scope.ValueType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;
import org.apache.lucene.analysis.tokenattributes.TermToBytesRefAttribute;
import org.apache.lucene.document.SortedSetDocValuesField;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.TermStates;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.AutomatonQuery;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.FuzzyQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.MatchNoDocsQuery;
import org.apache.lucene.search.MultiTermQuery;
import org.apache.lucene.search.PhraseQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.AttributeSource;
import org.apache.lucene.util.BytesRef;

/// Queries for words and strings in one field. They search the field's other types too, where the text fits them.
final class TextQueries {
    /// Up to this many strings are looked up through the postings of their words, and more by a scan of doc values.
    private static final Cap MAX_LOOKUPS = Cap.of("search.lookups", 64, 1);

    private final SearchedTopic topic;
    private final ClauseBudget budget;
    private final ValueQueries values;
    private final SearchDeadline deadline;
    private final Map<String, List<Word>> analyzed = new HashMap<>();

    private record Word(BytesRef bytes, int position) {}

    TextQueries(SearchedTopic topic, ClauseBudget budget, ValueQueries values, SearchDeadline deadline) {
        this.topic = topic;
        this.budget = budget;
        this.values = values;
        this.deadline = deadline;
    }

    /// False for a text of stop words or punctuation.
    boolean hasWords(String text) {
        return !words(text).isEmpty();
    }

    Query match(FieldRef field, Element text, WordOptions options, boolean isLenient) {
        Query strings =
                field.has(FieldKind.TEXT) ? matchWords(field, text.text(), options) : keyword(field, text.text());
        return Queries.bestOf(List.of(strings, values.equalTo(field, text, isLenient)), 0);
    }

    Query phrase(FieldRef field, Element text, int slop, boolean isLenient) {
        Query strings =
                field.has(FieldKind.TEXT) ? phraseOfWords(field, text.text(), slop) : keyword(field, text.text());
        return Queries.bestOf(List.of(strings, values.equalTo(field, text, isLenient)), 0);
    }

    /// Matches an indexed word, as in Elasticsearch, and also the whole value.
    Query term(FieldRef field, Element value) {
        String text = value.text();
        Query word = field.has(FieldKind.TEXT) ? word(field, new BytesRef(text)) : Queries.NONE;
        if (field.has(FieldKind.TEXT) && !isOneWord(text)) checkWhole(field, text);
        Query whole = field.has(FieldKind.TEXT) && isOneWord(text) ? Queries.NONE : keyword(field, text);
        return Queries.bestOf(List.of(word, whole, values.equalTo(field, value, false)), 0);
    }

    Query terms(FieldRef field, List<Element> candidates) {
        List<Query> queries = new ArrayList<>(List.of(values.anyOf(field, candidates)));
        List<String> texts = candidates.stream().map(Element::text).distinct().toList();
        if (field.has(FieldKind.TEXT)) {
            budget.spend();
            queries.add(new TermInSetQuery(
                    field.lucene(FieldKind.TEXT),
                    texts.stream().map(BytesRef::new).toList()));
        }
        for (String text : texts) {
            if (field.isProse() ? !isOneWord(text) : text.length() > Mapping.MAX_KEYWORD_CHARS) checkWhole(field, text);
        }
        if (!MAX_LOOKUPS.isReachedBy(texts.size() - 1L)) {
            for (String text : texts) {
                if (!field.has(FieldKind.TEXT) || !isOneWord(text)) queries.add(keyword(field, text));
            }
        } else if (field.has(FieldKind.KEYWORD)) {
            budget.spend();
            queries.add(SortedSetDocValuesField.newSlowSetQuery(
                    field.lucene(FieldKind.KEYWORD),
                    texts.stream().map(BytesRef::new).toList()));
        }
        return Queries.constant(queries);
    }

    /// Warns if the index cannot tell whether a record has exactly this string.
    private void checkWhole(FieldRef field, String text) {
        if (field.isProse() || text.length() > Mapping.MAX_KEYWORD_CHARS)
            topic.coverage().onWholeStrings(field);
    }

    /// Matches indexed words, and also whole values.
    Query pattern(FieldRef field, StringPattern pattern, boolean ignoresCase, boolean isLenient) {
        if (!isLenient) checkPattern(field, pattern);
        List<Query> queries = new ArrayList<>();
        for (FieldKind kind : List.of(FieldKind.TEXT, FieldKind.KEYWORD)) {
            if (field.has(kind)) queries.add(automaton(field, kind, pattern, ignoresCase));
        }
        return Queries.constant(queries);
    }

    /// A pattern from a query string. The analyzer splits `ORD-47` into two words, so a pattern with punctuation is
    /// also compared with whole values.
    Query wildcard(FieldRef field, StringPattern pattern, boolean isLenient) {
        String text = pattern.text();
        if (!field.hasStrings()) return values.mismatch(field, new Element(field.name(), text), isLenient);
        if (!field.has(FieldKind.TEXT)) return pattern(field, pattern, false, isLenient);
        if (!fitsOneWord(pattern)) return pattern(field, pattern, true, isLenient);
        if (!isLenient) checkPattern(field, pattern);
        String normalized = topic.view().analyzer().normalize("", text).utf8ToString();
        return automaton(field, FieldKind.TEXT, new StringPattern(normalized), true);
    }

    private static boolean fitsOneWord(StringPattern pattern) {
        return pattern.text().codePoints().allMatch(c -> Character.isLetterOrDigit(c) || c == '*' || c == '?');
    }

    private void checkPattern(FieldRef field, StringPattern pattern) {
        topic.coverage().onType(field, ValueType.KEYWORD);
        if (!field.has(FieldKind.TEXT) || !fitsOneWord(pattern))
            topic.coverage().onWholeStrings(field);
    }

    private Query automaton(FieldRef field, FieldKind kind, StringPattern pattern, boolean ignoresCase) {
        budget.spend();
        var rewrite = kind == FieldKind.TEXT
                ? MultiTermQuery.CONSTANT_SCORE_BLENDED_REWRITE
                : MultiTermQuery.DOC_VALUES_REWRITE;
        return new AutomatonQuery(
                new Term(field.lucene(kind), pattern.text()), pattern.automaton(ignoresCase), false, rewrite) {
            @Override
            protected TermsEnum getTermsEnum(Terms terms, AttributeSource attributes) throws IOException {
                // Lucene checks the timeout only while it scores.
                deadline.check();
                return super.getTermsEnum(terms, attributes);
            }
        };
    }

    private Query matchWords(FieldRef field, String text, WordOptions options) {
        List<Query> queries = new ArrayList<>();
        for (Word word : words(text)) queries.add(fuzzy(field, word.bytes(), options.fuzziness()));
        int required =
                options.requiresAll() ? queries.size() : options.minimum().required(queries.size());
        if (queries.size() < 2 || required < 2) return Queries.anyOf(queries);
        queries.removeIf(query -> query instanceof MatchNoDocsQuery);
        if (queries.size() < required) return Queries.NONE;
        if (queries.size() == required) return Queries.allOf(queries.toArray(Query[]::new));
        var some = new BooleanQuery.Builder().setMinimumNumberShouldMatch(required);
        queries.forEach(query -> some.add(query, BooleanClause.Occur.SHOULD));
        return some.build();
    }

    private Query phraseOfWords(FieldRef field, String text, int slop) {
        List<Word> words = words(text);
        if (words.isEmpty()) return Queries.NONE;
        if (words.size() == 1) return word(field, words.getFirst().bytes());
        var phrase = new PhraseQuery.Builder().setSlop(slop);
        for (Word word : words) {
            if (!(word(field, word.bytes()) instanceof TermQuery present)) return Queries.NONE;
            phrase.add(present.getTerm(), word.position());
        }
        return phrase.build();
    }

    private Query fuzzy(FieldRef field, BytesRef word, Fuzziness fuzziness) {
        int edits = fuzziness.edits() == 0 ? 0 : fuzziness.editsOf(word.utf8ToString());
        if (edits == 0) return word(field, word);
        budget.spend();
        return new FuzzyQuery(new Term(field.lucene(FieldKind.TEXT), word), edits, fuzziness.prefixLength()) {
            @Override
            protected TermsEnum getTermsEnum(Terms terms, AttributeSource attributes) throws IOException {
                deadline.check();
                return super.getTermsEnum(terms, attributes);
            }
        };
    }

    /// A word that the field does not have is left out, so that a search of all fields has few clauses.
    private Query word(FieldRef field, BytesRef word) {
        Term term = new Term(field.lucene(FieldKind.TEXT), word);
        budget.checkTime();
        try {
            TermStates states = TermStates.build(topic.searcher(), term, true);
            if (states.docFreq() == 0) return Queries.NONE;
            budget.spend();
            return new TermQuery(term, states);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Query keyword(FieldRef field, String value) {
        if (!field.has(FieldKind.TEXT)) checkWhole(field, value);
        if (!field.has(FieldKind.KEYWORD)) return Queries.NONE;
        budget.spend();
        return FieldQueries.keyword(topic.view().analyzer(), field.path(), value);
    }

    private boolean isOneWord(String text) {
        List<Word> words = words(text);
        return words.size() == 1 && words.getFirst().bytes().bytesEquals(new BytesRef(text));
    }

    /// All text fields have the same analyzer, and none of the analyzers puts two words at one position.
    private List<Word> words(String text) {
        return analyzed.computeIfAbsent(text, _ -> {
            List<Word> words = new ArrayList<>();
            try (TokenStream tokens = topic.view().analyzer().tokenStream("", text)) {
                var bytes = tokens.getAttribute(TermToBytesRefAttribute.class);
                var increment = tokens.addAttribute(PositionIncrementAttribute.class);
                tokens.reset();
                for (int position = -1; tokens.incrementToken(); ) {
                    if (words.size() == SearchScope.MAX_CLAUSES) throw new IndexSearcher.TooManyClauses();
                    position += increment.getPositionIncrement();
                    words.add(new Word(BytesRef.deepCopyOf(bytes.getBytesRef()), position));
                }
                tokens.end();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return words;
        });
    }
}
