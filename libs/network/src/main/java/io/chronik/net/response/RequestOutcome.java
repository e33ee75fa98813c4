package io.chronik.net.response;

import io.netty.buffer.ByteBuf;
import org.apache.kafka.common.requests.AbstractResponse;

/// What the connection does for a completed request when it is next in order.
public sealed interface RequestOutcome {
    record Body(AbstractResponse response) implements RequestOutcome {}

    /// A whole encoded frame.
    record Encoded(ByteBuf frame) implements RequestOutcome {}

    record Nothing() implements RequestOutcome {}

    record Close(String reason) implements RequestOutcome {}

    /// Releases the buffers and file slices of a response that will not be sent.
    default void discard() {
        switch (this) {
            case Body(AbstractResponse response) -> ResponseSlices.close(response);
            case Encoded(ByteBuf frame) -> frame.release();
            case Nothing() -> {}
            case Close(String _) -> {}
        }
    }
}
