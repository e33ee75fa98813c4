package io.chronik.search.query.clause;

import io.chronik.search.query.request.Element;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The option `minimum_should_match`: a number or a percentage of the optional clauses. If it is negative, that many
/// may be missing.
record MinimumShouldMatch(int amount, boolean isPercentage) {
    static final MinimumShouldMatch NONE = new MinimumShouldMatch(0, false);

    private static final Pattern VALUE = Pattern.compile("(-?[0-9]{1,4})(%?)");

    static MinimumShouldMatch of(Element options) {
        return options.find("minimum_should_match")
                .map(MinimumShouldMatch::parse)
                .orElse(NONE);
    }

    private static MinimumShouldMatch parse(Element option) {
        Matcher value = VALUE.matcher(option.text().strip());
        if (!value.matches())
            throw option.invalid("must be an integer or a percentage, but is " + Element.quote(option.text()));
        return new MinimumShouldMatch(
                Integer.parseInt(value.group(1)), !value.group(2).isEmpty());
    }

    int required(int optional) {
        int count = isPercentage ? optional * amount / 100 : amount;
        return Math.max(0, amount < 0 ? optional + count : count);
    }
}
