package io.chronik.objectstore.request;

import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.objectstore.StoreFailure.Kind;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// One request, as the thread that runs it sees it.
public final class StoreRequest {
    private static final int STEP_BYTES = 256 * 1024;

    private final String description;
    private final CompletableFuture<?> result;
    private final long timeoutNs;
    private volatile long deadlineNs;
    private volatile Runnable abort = () -> {};
    private long stepBytes;

    StoreRequest(String description, CompletableFuture<?> result, Duration timeout) {
        this.description = description;
        this.result = result;
        this.timeoutNs = timeout.toNanos();
        this.deadlineNs = System.nanoTime() + timeoutNs;
    }

    /// Extends the deadline with each 256 KiB, so that a large transfer may take long, but a trickle may not.
    public void onTransferred(int bytes) {
        checkWanted();
        stepBytes += bytes;
        if (stepBytes >= STEP_BYTES) {
            stepBytes = 0;
            deadlineNs = System.nanoTime() + timeoutNs;
        }
    }

    /// Throws if the request has timed out, or the store was closed.
    public void checkWanted() {
        if (result.isDone()) throw failure(Kind.TIMEOUT, "the request was given up.", null);
    }

    /// Sets what unblocks the request's thread. The thread is never interrupted, because an interrupt would close any
    /// file channel that the content is read from.
    public void abortWith(Runnable action) {
        abort = action;
    }

    /// @param reason a sentence that follows a colon
    public StoreFailure failure(Kind kind, String reason, @Nullable Throwable cause) {
        return new StoreFailure(kind, "Cannot " + description + ": " + reason, cause);
    }

    /// Reads consecutive parts from `in`.
    ///
    /// @throws EOFException if it ends before the last part does
    public void readParts(InputStream in, int[] partSizes, ObjectStore.PartSink sink) throws IOException {
        for (int index = 0; index < partSizes.length; index++) {
            checkFits(partSizes[index]);
            byte[] part = fill(in, sink.bufferFor(partSizes[index]), partSizes[index]);
            checkWanted();
            try {
                sink.accept(index, part);
            } catch (RuntimeException e) {
                throw StoreFailure.in(e)
                        .orElseGet(() -> failure(Kind.DAMAGED_OBJECT, String.valueOf(e.getMessage()), e));
            }
        }
    }

    /// @throws EOFException if `in` ends early
    public byte[] read(InputStream in, long sizeBytes) throws IOException {
        checkFits(sizeBytes);
        return fill(in, new byte[(int) sizeBytes], (int) sizeBytes);
    }

    private void checkFits(long sizeBytes) {
        if (sizeBytes > Math.min(Runtime.getRuntime().maxMemory() / 2, Integer.MAX_VALUE - 8)) {
            throw failure(Kind.DAMAGED_OBJECT, "its " + sizeBytes + " bytes are too many for the heap.", null);
        }
    }

    private byte[] fill(InputStream in, byte[] bytes, int sizeBytes) throws IOException {
        for (int filled = 0; filled < sizeBytes; ) {
            int count = in.read(bytes, filled, Math.min(STEP_BYTES, sizeBytes - filled));
            if (count < 0) throw new EOFException("the data ended after " + filled + " of " + sizeBytes + " bytes");
            filled += count;
            onTransferred(count);
        }
        return bytes;
    }

    long deadlineNs() {
        return deadlineNs;
    }

    /// The abort and the caller's callbacks may block, so each gets a thread.
    void giveUp(Kind kind, String reason) {
        Thread.ofVirtual().name("object-store-abort").start(() -> {
            if (result.completeExceptionally(failure(kind, reason, null))) abort.run();
        });
    }
}
