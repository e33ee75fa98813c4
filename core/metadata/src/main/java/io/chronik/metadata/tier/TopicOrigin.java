package io.chronik.metadata.tier;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/// What a topic had when it was restored from a backup. It does not change afterwards.
///
/// @param url of the store that has the backup
/// @param name of the topic in the backup
/// @param pointMs when the backup point was taken
/// @param notes sentences for the operator about what was changed
/// @param sourceIds the id of the topic in the backup, and its former ids. Only the restore of a single topic records
///     them, from metadata version 10 on.
public record TopicOrigin(
        String url,
        String name,
        long pointMs,
        long restoredMs,
        List<Range> partitions,
        List<String> notes,
        Optional<List<Uuid>> sourceIds) {
    /// The restored offsets of one partition.
    ///
    /// @param completeMs they include everything that was committed at this time; -1 if there is no such time
    /// @param cut the transactions that were open at `endOffset`, and are aborted
    public record Range(long startOffset, long endOffset, long completeMs, List<RemoteLog.OpenTransaction> cut) {
        public Range {
            cut = List.copyOf(cut);
        }
    }

    public TopicOrigin {
        partitions = List.copyOf(partitions);
        notes = List.copyOf(notes);
        sourceIds = sourceIds.map(List::copyOf);
    }

    public TopicOrigin(
            String url, String name, long pointMs, long restoredMs, List<Range> partitions, List<String> notes) {
        this(url, name, pointMs, restoredMs, partitions, notes, Optional.empty());
    }

    public TopicOrigin withNotes(List<String> more) {
        List<String> all = Stream.concat(notes.stream(), more.stream()).toList();
        return new TopicOrigin(url, name, pointMs, restoredMs, partitions, all, sourceIds);
    }
}
