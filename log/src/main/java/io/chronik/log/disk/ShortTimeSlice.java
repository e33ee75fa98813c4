package io.chronik.log.disk;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.chronik.log.disk.LinuxCalls.Numbered;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells Linux that a thread needs a processor soon after it wakes, and briefly (`sched_setattr(2)`). On a busy machine
/// it then need not wait for the end of another one's turn, while the disk is idle. Its share of the processors stays,
/// so anybody may ask; kernels before 6.12 take no notice.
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

    /// For the calling thread, unless the operator has given it another policy than the usual one.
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
            LOG.atDebug().setCause(e).log("the scheduler gives no short turns");
        }
    }
}
