package io.chronik.admin.share;

/// A share partition: one partition of a topic, as one share group consumes it.
public record QueuePartition(String group, String topic, int partition) {
    @Override
    public String toString() {
        return topic + "-" + partition + " of share group " + group;
    }
}
