package io.chronik.log;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.producer.CutTransaction;
import io.chronik.log.segment.HeaderReplay;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Finds the abort markers that a log lacks after a restore or an unclean election has cut it off.
final class CutTransactions {
    private CutTransactions() {}

    /// One marker batch for each of `open` that has no marker from `fromOffset` on.
    static List<ByteBuffer> markers(List<CutTransaction> open, HeaderReplay log, long fromOffset, long nowMs)
            throws IOException {
        Set<Long> ended = new HashSet<>();
        log.run(fromOffset, (buffer, at) -> {
            if (BatchHeader.isControl(buffer, at)) ended.add(BatchHeader.producerId(buffer, at));
        });
        long stableOffset =
                open.stream().mapToLong(CutTransaction::firstOffset).min().orElse(fromOffset);
        return open.stream()
                .filter(one -> !ended.contains(one.producerId()))
                .map(one -> new EndMarker(one.producerId(), one.producerEpoch(), 0, true)
                        .batch(new EndMarker.Began(one.firstOffset(), stableOffset), nowMs))
                .toList();
    }
}
