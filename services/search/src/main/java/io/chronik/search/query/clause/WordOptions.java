package io.chronik.search.query.clause;

import io.chronik.search.query.request.Element;

/// How the words of a text are combined.
record WordOptions(boolean requiresAll, MinimumShouldMatch minimum, Fuzziness fuzziness) {
    static WordOptions of(Element options) {
        return new WordOptions(
                options.choice("operator", "or", "and").equals("and"),
                MinimumShouldMatch.of(options),
                Fuzziness.of(options));
    }
}
