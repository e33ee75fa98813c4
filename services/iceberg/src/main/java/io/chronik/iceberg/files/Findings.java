package io.chronik.iceberg.files;

import io.chronik.admin.scan.TopicSource;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Evolution;
import io.chronik.sql.table.scan.LogReads;
import io.chronik.sql.table.scan.TopicSchemas;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// What decoding has found besides the rows. Thread-safe.
record Findings(TopicSchemas schemas, Evolution evolution) {}
