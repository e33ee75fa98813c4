/// What the group coordinator needs to know of share partitions: their stored state, the end offsets for their lag,
/// and where a new one starts.
@NullMarked
package io.chronik.groups.sharestate;

import org.jspecify.annotations.NullMarked;
