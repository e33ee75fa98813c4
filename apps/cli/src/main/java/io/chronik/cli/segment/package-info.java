/// `chronik log dump`: prints and verifies a partition's files without a running node. Uses Kafka's record classes
/// rather than the `log` module. Start reading at [LogDump].
@NullMarked
package io.chronik.cli.segment;

import org.jspecify.annotations.NullMarked;
