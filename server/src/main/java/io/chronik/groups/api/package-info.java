/// The group APIs: from requests to [Groups][io.chronik.groups.coordinator.Groups] and back.
///
/// Start reading at [GroupApis][io.chronik.groups.api.GroupApis]. A handler checks what Kafka's broker checks
/// before its coordinator (topics, ids, versions), hands the rest over, and answers when the future completes.
@NullMarked
package io.chronik.groups.api;

import org.jspecify.annotations.NullMarked;
