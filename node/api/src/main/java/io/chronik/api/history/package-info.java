/// What has become of a position in a log (`docs/design/history.md`).
///
/// Whatever keeps state that depends on a log stores a [LogPosition]. Before it trusts that state, it gets the
/// [LogFacts], from [ClusterLogs] or from a replica that it leads, and handles each case of [Fate#of] until the
/// position continues.
@NullMarked
package io.chronik.api.history;

import org.jspecify.annotations.NullMarked;
