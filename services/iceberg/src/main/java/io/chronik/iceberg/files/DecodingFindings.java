package io.chronik.iceberg.files;

import io.chronik.iceberg.columns.Evolution;
import io.chronik.sql.table.scan.TopicSchemas;

/// What decoding has found besides the rows. Thread-safe.
record DecodingFindings(TopicSchemas schemas, Evolution evolution) {}
