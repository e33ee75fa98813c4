package io.chronik.queues.deadletter;

import org.apache.kafka.common.errors.OffsetNotAvailableException;

/// A record is only in the object store. Its leader is downloading it, or cannot.
public final class NotDownloaded extends OffsetNotAvailableException {
    private static final long serialVersionUID = 1;

    public final String topic;
    public final long localStartOffset;

    NotDownloaded(String topic, long localStartOffset) {
        super("the object store has not delivered the record yet");
        this.topic = topic;
        this.localStartOffset = localStartOffset;
    }
}
