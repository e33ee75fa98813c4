/// Request dispatch: one [ApiHandler] per Kafka API, registered in [Apis]. An API that is not registered is not
/// advertised. Every request passes a [RequestInterceptor] first, and internal results become Kafka error codes in
/// [ErrorMapping].
///
/// Start reading at [Apis]. The core's handlers are in the subpackages, and features register their own:
///
/// - `records`: Produce, ListOffsets and the other requests about a partition's log. Fetch is in `partitions.fetch`.
/// - `cluster`: Metadata, and the requests that go to the controller.
/// - `configs`: describing and altering configs.
/// - `internal`: requests between nodes.
@NullMarked
package io.chronik.partitions.api;

import org.jspecify.annotations.NullMarked;
