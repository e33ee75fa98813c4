/// Consumer groups: how far behind they are ([GroupReader]), what has happened to them ([GroupHistory]), and moving
/// their offsets ([OffsetReset]).
@NullMarked
package io.chronik.admin.group;

import org.jspecify.annotations.NullMarked;
