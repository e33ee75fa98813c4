package io.chronik.it.years;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/// The clock of this process and of all that it starts, which `clock.c` reads from a file.
final class SharedClock {
    private static final int STEP_BYTES = 2 * Long.BYTES;

    private final MappedByteBuffer steps;
    private int count;
    private long aheadSeconds;

    SharedClock() throws IOException {
        String library = Objects.requireNonNull(System.getenv("LD_PRELOAD"), "years.sh sets LD_PRELOAD");
        try (var file =
                FileChannel.open(Path.of(library + ".steps"), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            steps = file.map(FileChannel.MapMode.READ_WRITE, 0, file.size());
        }
        steps.order(ByteOrder.nativeOrder());
    }

    static Duration since(Instant time) {
        return Duration.between(time, Instant.now());
    }

    /// Whether more than `age` has passed since `time`.
    static boolean isOlder(Instant time, Duration age) {
        return since(time).compareTo(age) > 0;
    }

    /// A request that is under way times out, so clients must be idle.
    void advance(Duration time) {
        Instant before = Instant.now();
        int at = Long.BYTES + count * STEP_BYTES;
        steps.putLong(at, before.minus(elapsed()).toEpochMilli());
        aheadSeconds += time.toSeconds();
        steps.putLong(at + Long.BYTES, aheadSeconds);
        VarHandle.releaseFence();
        steps.putLong(0, ++count);
        assertThat(since(before).toSeconds())
                .as("the seconds that have passed")
                .isGreaterThanOrEqualTo(time.toSeconds());
    }

    /// The sum of all steps.
    Duration elapsed() {
        return Duration.ofSeconds(aheadSeconds);
    }
}
