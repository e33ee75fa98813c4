package io.chronik.base;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;

/// The Jackson settings for all JSON that Chronik reads or writes. They decide the bytes of stored metadata, so use
/// this class rather than Jackson's defaults (`docs/design/runtime.md`).
public final class JsonFactories {
    /// Some readers recurse once for each level.
    private static final int MAX_NESTING_DEPTH = 500;

    /// A record's value may be one long string.
    private static final int MAX_STRING_CHARS = 100_000_000;

    private JsonFactories() {}

    /// A factory is thread-safe and caches buffers and field names: keep it in a constant.
    public static JsonFactory create() {
        return new JsonFactoryBuilder()
                // Write an emoji as four bytes of UTF-8, not as two escaped surrogates.
                .enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
                .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER, StreamReadFeature.USE_FAST_BIG_NUMBER_PARSER)
                // Field names come from clients' records, and must not fill the JVM's string table.
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                // The default pool keeps buffers for each thread that has ever used it.
                .recyclerPool(JsonRecyclerPools.newConcurrentDequePool())
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(MAX_NESTING_DEPTH)
                        .maxStringLength(MAX_STRING_CHARS)
                        .build())
                .build();
    }
}
