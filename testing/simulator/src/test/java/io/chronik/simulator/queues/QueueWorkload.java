package io.chronik.simulator.queues;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.simulator.client.Workload;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.environment.VirtualTime;
import io.chronik.simulator.queues.model.Content;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// Gives records few keys, so that they collide, and due times of every kind.
final class QueueWorkload implements Workload {
    /// Producers pause at this many unfinished records, so that a stalled queue is soon drained.
    private static final int MAX_BACKLOG = 40;

    /// Equal due times are multiples of this.
    private static final int DUE_STEP_MS = 400;

    private static final List<String> INVALID_DUE_TIMES = List.of("", "soon", "-5", "12.5", "99999999999999999999");

    private final VirtualTime time;
    private final SeededRandom chance;
    private final IntSupplier backlog;
    private final int maxDelayMs;
    private final int keyCount;
    private final int keylessPercent;
    private final int delayedPercent;

    QueueWorkload(VirtualTime time, SeededRandom chance, IntSupplier backlog, int maxDelayMs) {
        this.maxDelayMs = maxDelayMs;
        this.time = time;
        this.chance = chance;
        this.backlog = backlog;
        this.keyCount = (int) chance.between(2, 12);
        this.keylessPercent = chance.below(50);
        this.delayedPercent = (int) chance.between(10, 80);
    }

    @Override
    public boolean wantsMore() {
        return backlog.getAsInt() < MAX_BACKLOG;
    }

    @Override
    public SimpleRecord[] shape(SimpleRecord[] plain) {
        SimpleRecord[] shaped = new SimpleRecord[plain.length];
        for (int i = 0; i < plain.length; i++) {
            ByteBuffer key = chance.percent(keylessPercent) ? null : UTF_8.encode("key-" + chance.below(keyCount));
            List<Header> headers = new ArrayList<>();
            if (chance.percent(20)) headers.add(header("trace", Integer.toString(chance.below(1_000))));
            if (chance.percent(delayedPercent)) headers.add(header(Content.DUE_HEADER, dueTime()));
            shaped[i] = new SimpleRecord(time.nowMs(), key, plain[i].value(), headers.toArray(Header[]::new));
        }
        return shaped;
    }

    private String dueTime() {
        long nowMs = time.nowMs();
        if (chance.percent(6)) return chance.pick(INVALID_DUE_TIMES);
        if (chance.percent(15)) return Long.toString(chance.between(0, nowMs));
        if (chance.percent(40)) return Long.toString((nowMs / DUE_STEP_MS + 1) * DUE_STEP_MS);
        return Long.toString(nowMs + chance.between(0, chance.percent(90) ? 300 : maxDelayMs));
    }

    private static Header header(String name, String value) {
        return new RecordHeader(name, value.getBytes(UTF_8));
    }
}
