/// Tiered storage in the simulated cluster: a faulty object store, the production code of each process, an operator,
/// and consumers that compare every answer with an untiered twin. Start with
/// [io.chronik.simulator.tiers.SimulatedTiers].
@NullMarked
package io.chronik.simulator.tiers;

import org.jspecify.annotations.NullMarked;
