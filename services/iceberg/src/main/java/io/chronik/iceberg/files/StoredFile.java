package io.chronik.iceberg.files;

import java.util.List;

/// A Parquet file of a table.
///
/// @param deletes the files with the positions of its deleted rows
public record StoredFile(String url, long sizeBytes, List<StoredFile> deletes) {}
