/// The faults of a machine that is wrong, and not merely down: of its disk, its clock and its network.
@NullMarked
package io.chronik.simulator.machine;

import org.jspecify.annotations.NullMarked;
