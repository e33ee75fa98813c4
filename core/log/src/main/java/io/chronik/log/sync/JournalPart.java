package io.chronik.log.sync;

import io.chronik.log.segment.Segment;
import org.apache.kafka.common.Uuid;

/// One log's share of a journal record: the bytes [from, to) of its active segment. A log can be journaled only if
/// all its unsynced bytes are in that segment and the segment's directory entry is durable.
public record JournalPart(Uuid topicId, int partition, Segment segment, int from, int to, DurableMark mark) {
    int bytes() {
        return to - from;
    }
}
