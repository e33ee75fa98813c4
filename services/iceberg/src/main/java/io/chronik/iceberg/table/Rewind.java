package io.chronik.iceberg.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.state.Progress;
import io.chronik.protocol.extension.RecordCodec;
import java.util.List;
import java.util.Optional;

/// The last time that a table of latest rows went back in its log. Its rows from before may be of lost records, which
/// their offsets no longer tell once the table has passed them again. It is a property beside the state, because
/// earlier releases reject a state with an unknown field.
///
/// @param lastSequence of the files from before. It stays open until a record is read, because a conversion can
///     replace them first.
/// @param startOffsets by partition, where the table went on
record Rewind(long lastSequence, List<Long> startOffsets) {
    static final Rewind NONE = new Rewind(-1, List.of(0L));

    private static final String PROPERTY = "chronik.rewind";
    private static final long OPEN = Long.MAX_VALUE;

    /// Records what `append` changes of it. Call it before the draft gets the new progress.
    static Rewind update(TableDraft draft, Job.Append append) {
        Rewind stored = Optional.ofNullable(draft.current().properties().get(PROPERTY))
                .map(json -> RecordCodec.read(Rewind.class, json.getBytes(UTF_8)))
                .orElse(NONE);
        Progress before = draft.state().progress();
        boolean goesBack = before.positions().keySet().stream()
                .anyMatch(partition -> append.start().endOffsetOf(partition) < before.endOffsetOf(partition));
        Rewind next = goesBack ? new Rewind(OPEN, append.start().endOffsetList()) : stored;
        if (next.lastSequence == OPEN && !append.files().isEmpty())
            next = new Rewind(draft.current().lastSequenceNumber(), next.startOffsets);
        if (!next.equals(stored)) draft.setProperty(PROPERTY, new String(RecordCodec.write(Rewind.class, next), UTF_8));
        return next;
    }

    boolean follows(LiveFile file) {
        return file.data().fileSequenceNumber() <= lastSequence;
    }
}
