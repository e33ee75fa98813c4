package io.chronik.log.disk;

import java.io.IOException;

/// An fsync failed. The data may be permanently lost, and a later fsync would not report that, so the process stops
/// regardless of which component made the call.
public final class FsyncFailure extends IOException {
    private static final long serialVersionUID = 1L;

    /// A call that makes data durable and does nothing else.
    @FunctionalInterface
    public interface Sync {
        void run() throws IOException;
    }

    private FsyncFailure(IOException cause) {
        super(cause.getMessage(), cause);
    }

    public static void check(Sync sync) throws FsyncFailure {
        try {
            sync.run();
        } catch (FsyncFailure failed) {
            throw failed;
        } catch (IOException e) {
            throw new FsyncFailure(e);
        }
    }
}
