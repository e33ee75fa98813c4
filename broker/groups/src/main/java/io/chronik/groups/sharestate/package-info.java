/// What the group coordinator needs to know of share partitions: their stored state, and the end offsets for their lag.
@NullMarked
package io.chronik.groups.sharestate;

import org.jspecify.annotations.NullMarked;
