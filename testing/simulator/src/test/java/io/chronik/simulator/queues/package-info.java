/// A share group in the simulated cluster: its producers' records, its consumers, its operator, and the production
/// code for queues in each process. Start at [SimulatedQueue].
@NullMarked
package io.chronik.simulator.queues;

import org.jspecify.annotations.NullMarked;
