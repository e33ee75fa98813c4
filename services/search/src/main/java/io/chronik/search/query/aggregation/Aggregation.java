package io.chronik.search.query.aggregation;

import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

interface Aggregation {
    /// The aggregation's object in the response.
    Map<String, @Nullable Object> run(DocSet docs) throws IOException;
}
