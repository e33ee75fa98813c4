/// A cluster link in the simulation: a model of the source, the fetchers that drive the real `PartitionMirror`, the
/// operator who promotes, and the invariants of a mirror.
@NullMarked
package io.chronik.simulator.links;

import org.jspecify.annotations.NullMarked;
