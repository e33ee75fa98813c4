/// Turns a Kafka response into buffers and file regions, so that fetched records go from the segment file to the
/// socket without a copy where possible. It also builds the error response of a failed request.
///
/// Start reading at [ResponseEncoder]. Relies on the log's `LogSlice`, which must be closed exactly once.
@NullMarked
package io.chronik.server.net.response;

import org.jspecify.annotations.NullMarked;
