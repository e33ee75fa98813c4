package io.chronik.sql.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.log.batch.TimeSpan;
import io.chronik.log.read.TimeOrder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TimePruningTest {
    private static final int BATCH_BYTES = 100_000;

    private final List<Long> timestamps = new ArrayList<>();
    private TimeOrder order = TimeOrder.UNKNOWN;

    @Test
    void noWantedRecordIsSkippedWithLateRecordsGapsAndTruncations() {
        long skipped = 0;
        for (int seed = 0; seed < 300 * Integer.getInteger("test.scale", 1); seed++) {
            Random random = new Random(seed);
            timestamps.clear();
            order = TimeOrder.UNKNOWN;
            int jitter = 1 + random.nextInt(30);
            for (int batch = 0; batch < 100; batch++) {
                long[] times = LongStream.generate(() -> next(random, jitter))
                        .limit(1 + random.nextInt(5))
                        .toArray();
                append(random.nextInt(40) > 0, times);
                if (random.nextInt(50) == 0) {
                    timestamps
                            .subList(random.nextInt(timestamps.size()), timestamps.size())
                            .clear();
                    order = order.truncatedTo(timestamps.size());
                }
            }
            for (int query = 0; query < 20; query++) {
                long first = random.nextInt(5) == 0 ? Long.MIN_VALUE : random.nextInt(300);
                long last = Math.max(first, -5) + random.nextInt(100);
                BitSet kept = kept(first, last);
                for (int offset = 0; offset < timestamps.size(); offset++) {
                    long time = timestamps.get(offset);
                    if (time >= first && time <= last && !kept.get(offset))
                        fail("seed %d skips offset %d", seed, offset);
                }
                skipped += timestamps.size() - kept.cardinality();
            }
        }
        assertThat(skipped).isGreaterThan(100_000);
    }

    @Test
    void anOrderedLogIsReadExactlyToItsBoundAndOneLateRecordCostsOnlyItsZone() {
        for (long time = 0; time < 10_000; time++) append(true, time == 5_000 ? 7 : time);

        assertThat(order.zones()).hasSizeLessThan(60);
        assertThat(kept(Long.MIN_VALUE, 5).cardinality()).isEqualTo(6);
        assertThat(kept(Long.MIN_VALUE, 100).get(5_000)).isTrue();
        assertThat(kept(Long.MIN_VALUE, 100).cardinality()).isLessThan(100 + 5_000 / 8);
    }

    private long next(Random random, int jitter) {
        return switch (random.nextInt(600)) {
            case 0 -> Long.MIN_VALUE;
            case 1 -> Long.MAX_VALUE;
            case 2 -> -1;
            case 3, 4 -> random.nextInt(400);
            default -> timestamps.size() + (long) random.nextInt(jitter);
        };
    }

    private void append(boolean isKnown, long... times) {
        int start = timestamps.size();
        TimeSpan span = TimeSpan.EMPTY;
        for (long time : times) {
            timestamps.add(time);
            span = span.then(new TimeSpan(time, time, 0));
        }
        if (isKnown) order = order.with(new TimeOrder.Zone(start, timestamps.size(), BATCH_BYTES, span), 0);
    }

    private BitSet kept(long first, long last) {
        TimePruning.Lookup lookup = (from, time) -> LongStream.range(from, timestamps.size())
                .filter(offset -> timestamps.get((int) offset) >= time)
                .findFirst();
        BitSet kept = new BitSet();
        for (PartitionRange range :
                new TimePruning(first, last).narrow(new PartitionRange(0, 0, timestamps.size()), order.zones(), lookup))
            kept.set((int) range.start(), (int) range.end());
        return kept;
    }
}
