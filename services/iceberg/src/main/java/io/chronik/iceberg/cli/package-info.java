/// `chronik iceberg`, a client of the requests in `message`. Start reading at [IcebergCommand].
@NullMarked
package io.chronik.iceberg.cli;

import org.jspecify.annotations.NullMarked;
