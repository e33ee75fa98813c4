package io.chronik.search.query.request;

import io.chronik.search.mapping.SearchRefused;
import org.apache.kafka.common.utils.Utils;

/// Limits the size of a response, which passes through the heap of the node. Its parts are counted as they are made, so
/// a response that is too large fails before it fills the heap.
public final class ResponseBudget {
    private static final int MAX_BYTES = 8 << 20;

    private long sizeBytes;

    public void spend(String text) {
        sizeBytes += Utils.utf8Length(text);
        if (sizeBytes > MAX_BYTES) {
            throw SearchRefused.invalid("The response would be larger than " + (MAX_BYTES >> 20)
                    + " MiB. Ask for fewer hits" + " or buckets, or select fields with [_source].");
        }
    }
}
