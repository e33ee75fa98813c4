package io.chronik.search.query.clause;

import io.chronik.search.query.request.Element;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The ends of a range, as the request has them.
record RangeEnds(Optional<Element> lower, boolean includesLower, Optional<Element> upper, boolean includesUpper) {
    static RangeEnds exactly(Element value) {
        return new RangeEnds(Optional.of(value), true, Optional.of(value), true);
    }

    List<Element> ends() {
        return Stream.concat(lower.stream(), upper.stream()).toList();
    }
}
