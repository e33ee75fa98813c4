/// The handlers of the consumer group APIs, and the permissions that each API needs.
///
/// Start reading at [GroupApis][io.chronik.groups.api.GroupApis]. A handler checks what Kafka's broker checks before
/// its coordinator (topics, ids, versions), passes the rest to [Groups][io.chronik.groups.coordinator.Groups], and
/// responds when the future completes.
@NullMarked
package io.chronik.groups.api;

import org.jspecify.annotations.NullMarked;
