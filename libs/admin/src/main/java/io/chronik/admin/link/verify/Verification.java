package io.chronik.admin.link.verify;

import io.chronik.admin.link.StateDifference;
import java.util.List;
import java.util.Optional;

/// The result of comparing a link's topics with their source.
///
/// @param ok whether there is no difference
/// @param groups how many consumer groups were compared
/// @param differences at most one for the records of each partition, which is its first
/// @param notes what differs for a legitimate reason, or was not compared
/// @param state how all but records, settings and group offsets differs
public record Verification(
        String link,
        boolean ok,
        List<Topic> topics,
        int groups,
        List<Difference> differences,
        List<String> notes,
        List<StateDifference> state) {

    /// @param equalRecords those that are the same on both sides
    /// @param lagRecords the offsets that the source has beyond the mirror's end
    /// @param deletedRecords those that retention or DeleteRecords has removed from one side only
    /// @param compactedRecords those that compaction has removed from one side only
    public record Topic(
            String topic,
            boolean ok,
            int partitions,
            long equalRecords,
            long lagRecords,
            long deletedRecords,
            long compactedRecords) {}

    public record Difference(String topic, Optional<Integer> partition, Optional<Long> offset, String reason) {
        static Difference ofTopic(String topic, String reason) {
            return new Difference(topic, Optional.empty(), Optional.empty(), reason);
        }

        static Difference ofPartition(String topic, int partition, String reason) {
            return new Difference(topic, Optional.of(partition), Optional.empty(), reason);
        }

        static Difference at(String topic, int partition, long offset, String reason) {
            return new Difference(topic, Optional.of(partition), Optional.of(offset), reason);
        }

        public String text() {
            return "topic " + topic
                    + partition.map(number -> ", partition " + number).orElse("")
                    + offset.map(number -> ", offset " + number).orElse("") + ": " + reason;
        }
    }
}
