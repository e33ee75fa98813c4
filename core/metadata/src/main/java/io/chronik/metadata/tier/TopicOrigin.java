package io.chronik.metadata.tier;

import java.util.List;

/// What a topic had when it was restored from a backup. It does not change afterwards.
///
/// @param url of the store that has the backup
/// @param name of the topic in the backup
/// @param pointMs when the backup point was taken
/// @param notes sentences for the operator about what was changed
public record TopicOrigin(
        String url, String name, long pointMs, long restoredMs, List<Range> partitions, List<String> notes) {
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
    }
}
