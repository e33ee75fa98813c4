package io.chronik.iceberg.message;

import java.util.List;

/// @param tables sorted by name
/// @param warnings sentences that say why the list, or a purge, may be incomplete, or what a change does
public record IcebergTables(List<TableStatus> tables, List<String> warnings) {}
