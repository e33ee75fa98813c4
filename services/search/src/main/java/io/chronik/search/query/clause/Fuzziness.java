package io.chronik.search.query.clause;

import io.chronik.search.query.request.Element;

/// How many edits may separate a word of a query from the words that it matches.
///
/// @param edits negative if it depends on the word's length
record Fuzziness(int edits, int prefixLength) {
    static final Fuzziness EXACT = new Fuzziness(0, 0);
    static final Fuzziness AUTO = new Fuzziness(-1, 0);

    static Fuzziness of(Element options) {
        String edits = options.choice("fuzziness", "0", "1", "2", "auto");
        return new Fuzziness(
                edits.equals("auto") ? -1 : Integer.parseInt(edits), options.integer("prefix_length", 0, 0, 255));
    }

    int editsOf(String word) {
        int length = word.codePointCount(0, word.length());
        if (length > StringPattern.MAX_CHARS) return 0;
        return edits >= 0 ? edits : Math.min(2, length / 3);
    }
}
