package io.chronik.server.disk;

import io.chronik.protocol.disk.DiskStatus.Forecast;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Forecasts when a disk's headroom will be used up. Pure, of constant size, and not thread-safe.
///
/// It watches windows from a minute to six days, each of six slices. A slice counts with its highest headroom, which
/// hides a sawtooth that is shorter than the slice; [Recoveries] explains a longer one. A window's rate is the median
/// fall from slice to slice, which ignores a jump.
final class FillForecast {
    private static final int SLICES = 6;

    /// A window is firm about a time that is at most this many of its lengths ahead. So a burst of a minute matters
    /// only if it would fill the disk in half an hour, and an hour of growth is enough to warn a day ahead.
    private static final int FIRM_REACH = 30;

    private static final int MAX_REACH = 1_000;

    /// A sample that is this early belongs to the next slice.
    private static final long JITTER_MS = 1_000;

    private final List<Window> windows = Stream.of("PT10S", "PT1M", "PT10M", "PT1H", "PT4H", "P1D")
            .map(slice -> new Window(Duration.parse(slice).toMillis()))
            .toList();
    private final Recoveries recoveries = new Recoveries();
    private boolean hasSample;
    private long firstMs;
    private long lastMs;
    private long headroomBytes;

    /// Call it every few seconds, with a monotonic time.
    void onSample(long nowMs, long bytes) {
        if (hasSample) recoveries.onChange(nowMs, bytes - headroomBytes);
        else firstMs = nowMs;
        hasSample = true;
        lastMs = nowMs;
        headroomBytes = bytes;
        for (Window window : windows) window.add(nowMs - firstMs + JITTER_MS, bytes);
    }

    /// The earliest firm forecast as of the last sample, or else that of the longest window. Empty if the disk is not
    /// filling.
    Optional<Forecast> forecast() {
        List<Forecast> all =
                windows.stream().flatMap(window -> forecast(window).stream()).toList();
        return all.stream()
                .filter(Forecast::firm)
                .min(Comparator.comparingLong(Forecast::fullInMs))
                .or(() -> all.stream().max(Comparator.comparingLong(Forecast::observedMs)));
    }

    private Optional<Forecast> forecast(Window window) {
        double bytesPerMs = window.bytesPerMs();
        if (bytesPerMs <= 0) return Optional.empty();
        long lengthMs = SLICES * window.sliceMs;
        long fullInMs = (long) (Math.max(0, headroomBytes) / bytesPerMs);
        if (fullInMs > MAX_REACH * lengthMs || recoveries.avert(lastMs, fullInMs, bytesPerMs, window.sliceMs))
            return Optional.empty();
        return Optional.of(
                new Forecast(fullInMs, Math.round(bytesPerMs * 1_000), lengthMs, fullInMs <= FIRM_REACH * lengthMs));
    }

    private record Slice(long index, long peakBytes) {}

    private static final class Window {
        private final long sliceMs;

        /// The last one is incomplete.
        private final List<Slice> slices = new ArrayList<>();

        Window(long sliceMs) {
            this.sliceMs = sliceMs;
        }

        void add(long elapsedMs, long bytes) {
            long index = elapsedMs / sliceMs;
            boolean isOpen = !slices.isEmpty() && slices.getLast().index == index;
            slices.add(new Slice(index, isOpen ? Math.max(bytes, slices.removeLast().peakBytes) : bytes));
            if (slices.size() > SLICES + 1) slices.removeFirst();
        }

        /// 0 unless the headroom has fallen in all steps but one.
        double bytesPerMs() {
            if (slices.size() <= SLICES) return 0;
            double[] falls = IntStream.range(1, SLICES)
                    .mapToDouble(this::fallTo)
                    .sorted()
                    .toArray();
            return falls[1] > 0 ? falls[falls.length / 2] : 0;
        }

        private double fallTo(int position) {
            Slice before = slices.get(position - 1);
            Slice after = slices.get(position);
            return (double) (before.peakBytes - after.peakBytes) / ((after.index - before.index) * sliceMs);
        }
    }
}
