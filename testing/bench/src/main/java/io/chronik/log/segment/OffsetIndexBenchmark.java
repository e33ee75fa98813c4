package io.chronik.log.segment;

import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/// One lookup in an offset index of 100,000 entries.
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class OffsetIndexBenchmark {
    private final OffsetIndex index = new OffsetIndex(0);
    private long offset;

    @Setup
    public void setUp() {
        for (int i = 0; i < 100_000; i++) index.append(i * 10L, i * 4096);
    }

    @Benchmark
    public int findInIndex() {
        offset = (offset + 7919) % 1_000_000;
        return index.floorPosition(offset);
    }
}
