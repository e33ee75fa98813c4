package io.chronik.log.disk;

import java.io.IOException;

/// A sync failed. What it was to make durable may be lost for good, and a later sync would not tell: whoever asked for
/// it, the process ends.
public final class FsyncFailure extends IOException {
    private static final long serialVersionUID = 1L;

    /// One call that makes something durable, and nothing else.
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
