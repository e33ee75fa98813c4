package io.chronik.iceberg.message;

import java.util.List;
import java.util.Optional;

/// The state of one Iceberg table.
///
/// @param state [#STARTING], [#ACTIVE], [#CONVERTING], [#FAILING], [#STOPPED] or [#DISABLED]
/// @param location the URL of its directory; empty until it exists
/// @param lagOffsets committed offsets that the table lacks; empty while that is unknown
/// @param errorRecords records that were written with a reason in the column `_error`
/// @param missedOffsets offsets that were deleted, compacted or skipped before the table had them
/// @param problem why it is failing or stopped, as a clause
/// @param notes sentences about the table's contents
public record TableStatus(
        String table,
        String topic,
        String mode,
        String state,
        Optional<String> location,
        long rows,
        long files,
        long bytes,
        int snapshots,
        Optional<Long> lagOffsets,
        Optional<Long> lastCommitMs,
        long errorRecords,
        long missedOffsets,
        Optional<String> problem,
        List<String> notes) {
    public static final String STARTING = "starting";
    public static final String ACTIVE = "active";
    /// The table's files are being written again for other columns.
    public static final String CONVERTING = "converting";

    /// The node keeps trying.
    public static final String FAILING = "failing";

    /// An operator must act.
    public static final String STOPPED = "stopped";

    /// It can be read, but its topic is deleted or no longer writes to it.
    public static final String DISABLED = "disabled";
}
