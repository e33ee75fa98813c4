package io.chronik.search.query.clause;

import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.query.request.Element;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.util.automaton.Automata;
import org.apache.lucene.util.automaton.Automaton;
import org.apache.lucene.util.automaton.Operations;
import org.apache.lucene.util.automaton.TooComplexToDeterminizeException;

/// A pattern for words or whole strings: `*` is any text, `?` is any character, and a backslash escapes the next one.
record StringPattern(String text) {
    static final int MAX_CHARS = 256;

    static StringPattern literal(String value) {
        return new StringPattern(value.replaceAll("[*?\\\\]", "\\\\$0"));
    }

    static StringPattern prefix(String value) {
        return new StringPattern(literal(value).text + "*");
    }

    Automaton automaton(boolean ignoresCase) {
        if (text.length() > MAX_CHARS + 1)
            throw SearchRefused.invalid("A prefix or a pattern may have at most " + MAX_CHARS + " characters.");
        List<Automaton> parts = new ArrayList<>(List.of(Automata.makeEmptyString()));
        int[] chars = text.codePoints().toArray();
        for (int i = 0; i < chars.length; i++) {
            if (chars[i] == '*') {
                parts.add(Automata.makeAnyString());
            } else if (chars[i] == '?') {
                parts.add(Automata.makeAnyChar());
            } else {
                if (chars[i] == '\\' && i + 1 < chars.length) i++;
                parts.add(ignoresCase ? Automata.makeCaseInsensitiveChar(chars[i]) : Automata.makeChar(chars[i]));
            }
        }
        try {
            return Operations.determinize(Operations.concatenate(parts), Operations.DEFAULT_DETERMINIZE_WORK_LIMIT);
        } catch (TooComplexToDeterminizeException _) {
            throw SearchRefused.invalid("The pattern " + Element.quote(text) + " is too complex.");
        }
    }
}
