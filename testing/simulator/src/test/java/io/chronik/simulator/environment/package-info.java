/// Virtual time, seeded randomness, processes and the network that simulated nodes run on. Start at [VirtualTime].
@NullMarked
package io.chronik.simulator.environment;

import org.jspecify.annotations.NullMarked;
