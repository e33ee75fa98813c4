package io.chronik.log.disk;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Waits for a file descriptor on the way to an fsync. A failure there would end the process, although a file that
/// could not be opened has lost nothing. Every other failure is passed on.
public final class DescriptorWait {
    private static final Logger LOG = LoggerFactory.getLogger(DescriptorWait.class);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private DescriptorWait() {}

    @FunctionalInterface
    public interface Opening<T> {
        T run() throws IOException;
    }

    public static <T> T around(Opening<T> opening) throws IOException {
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                return opening.run();
            } catch (IOException e) {
                if (!SystemError.isOutOfDescriptors(e) || Thread.currentThread().isInterrupted()) throw e;
                if (isFirst)
                    LOG.atError()
                            .addKeyValue("cause", e.getMessage())
                            .log("no file descriptor is left; writes wait for one. Raise the limit of open files");
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
    }
}
