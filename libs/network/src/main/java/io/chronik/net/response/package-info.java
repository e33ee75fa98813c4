/// Turns a Kafka response into buffers and file regions, so that fetched records reach the socket with few system
/// calls, and large slices without a copy. It also builds the error response of a failed request.
///
/// Start reading at [ResponseEncoder]. Relies on the log's `LogSlice`, which must be closed exactly once.
@NullMarked
package io.chronik.net.response;

import org.jspecify.annotations.NullMarked;
