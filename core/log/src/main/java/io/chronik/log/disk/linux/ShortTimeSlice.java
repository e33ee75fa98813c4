package io.chronik.log.disk.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.chronik.log.disk.linux.LinuxCalls.Numbered;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Requests a short scheduler time slice for a thread (`sched_setattr(2)`). On a busy machine the thread then runs
/// soon after it wakes, instead of waiting for another thread's slice to end while the disk is idle. Its CPU share
/// does not change, so no privileges are needed. Kernels before 6.12 ignore the request.
public final class ShortTimeSlice {
    private static final Logger LOG = LoggerFactory.getLogger(ShortTimeSlice.class);
    private static final Path THREAD = Path.of("/proc/thread-self");
    private static final long TURN_NS = 100_000;
    private static final int SCHED_OTHER = 0;

    // struct sched_attr
    private static final long BYTES = 48;
    private static final long POLICY_AT = 4;
    private static final long RUNTIME_AT = 24;

    private ShortTimeSlice() {}

    /// Applies to the calling thread, unless the operator has set a scheduling policy other than the default.
    public static void ask() {
        if (LinuxCalls.here().isEmpty()) return;
        LinuxCalls calls = LinuxCalls.here().get();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment attributes = arena.allocate(BYTES, Long.BYTES);
            var _ = calls.call(Numbered.SCHED_GETATTR, THREAD, 0, attributes.address(), BYTES, 0);
            if (attributes.get(JAVA_INT, POLICY_AT) != SCHED_OTHER) return;
            attributes.set(JAVA_LONG, RUNTIME_AT, TURN_NS);
            var _ = calls.call(Numbered.SCHED_SETATTR, THREAD, 0, attributes.address(), 0, 0);
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("could not set a short scheduler time slice");
        }
    }
}
