package io.chronik.sql.table;

import java.util.List;
import java.util.Map;

/// What could not be decoded in some records.
///
/// @param unreadableRecords those of the undecodable ones that name a schema, and so have fields
/// @param mismatchedValues by column name, without columns that have none
/// @param notes for the user
public record DecodingCounts(
        long undecodableRecords, long unreadableRecords, Map<String, Long> mismatchedValues, List<String> notes) {
    public static final DecodingCounts NONE = new DecodingCounts(0, 0, Map.of(), List.of());
}
