/// Consumer groups: their lag ([GroupReader]), their history ([GroupHistory]), and offset resets ([OffsetReset]).
/// Lag in seconds relies on the `record` package to read records. Start reading at [GroupReader].
@NullMarked
package io.chronik.admin.group;

import org.jspecify.annotations.NullMarked;
