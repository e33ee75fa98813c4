/// Simulated producers, consumer groups, transactional producers and an operator. Start at [SimulatedClient].
@NullMarked
package io.chronik.simulator.client;

import org.jspecify.annotations.NullMarked;
