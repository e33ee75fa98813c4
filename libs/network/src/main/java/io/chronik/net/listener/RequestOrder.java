package io.chronik.net.listener;

import io.chronik.net.RequestHandler;
import io.chronik.net.frame.BadFrame;
import io.chronik.net.frame.FrameReader;
import io.chronik.net.frame.FrameReader.Frame;
import org.jspecify.annotations.Nullable;

/// Decides when the next request of a connection may start. As on Kafka, that is when all earlier requests have their
/// responses, so that a later response never shows an older state. Only a Produce behind Produce requests starts at
/// once. Runs on the connection's event loop.
///
/// Requests behind a long poll stay unread, so that they hold none of the request memory that connections share.
final class RequestOrder {
    /// Enough for a request header with any usual client id, and the first fields of the body.
    private static final int PEEKED_BYTES = 512;

    private final FrameReader frames;
    private final ResponseQueue responses;
    private final RequestHandler handler;
    private final Runnable onLeaving;

    private boolean lastWasProduce;
    /// A request of another API that waits for the Produce requests before it.
    private @Nullable Frame deferred;

    /// `onLeaving` runs when the waiting request says that its client is shutting down.
    RequestOrder(FrameReader frames, ResponseQueue responses, RequestHandler handler, Runnable onLeaving) {
        this.frames = frames;
        this.responses = responses;
        this.handler = handler;
        this.onLeaving = onLeaving;
    }

    /// The next frame, or null if it is incomplete or must wait.
    @Nullable
    Frame next() throws BadFrame {
        if (handler.isPipelined()) return frames.next();
        if (isBehindOtherThanProduce() && frames.hasInput() && RequestParser.isLastPush(frames.peek(PEEKED_BYTES)))
            onLeaving.run();
        if (isBehindOtherThanProduce()) return null;
        Frame frame = deferred == null ? frames.next() : deferred;
        if (frame == null) return null;
        if (!frame.isProduce() && !responses.allAnswered()) {
            deferred = frame;
            return null;
        }
        deferred = null;
        lastWasProduce = frame.isProduce();
        return frame;
    }

    private boolean isBehindOtherThanProduce() {
        return !lastWasProduce && !responses.allAnswered();
    }

    /// Whether bytes have arrived that [#next] has neither returned nor added to an incomplete frame.
    boolean hasBacklog() {
        return deferred != null || frames.hasInput();
    }

    void close() {
        if (deferred != null) deferred.release();
        deferred = null;
    }
}
