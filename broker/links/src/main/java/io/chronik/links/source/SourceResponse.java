package io.chronik.links.source;

import org.apache.kafka.common.requests.AbstractResponse;

/// The outcome of a request to the source.
public sealed interface SourceResponse {
    /// The records in `body` point into a reused buffer. Call `release` exactly once, on any thread, when they are
    /// no longer needed.
    record Received(AbstractResponse body, short version, Runnable release) implements SourceResponse {}

    /// `cause` is one line for the operator.
    ///
    /// @param isUnsupported whether the source is too old for the request
    record Failed(String cause, boolean isUnsupported) implements SourceResponse {
        Failed(String cause) {
            this(cause, false);
        }
    }
}
