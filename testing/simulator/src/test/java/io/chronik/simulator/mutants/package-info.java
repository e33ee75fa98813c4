/// Deliberate bugs that the simulation must detect, which show that its checks can fail. Start at [Mutants].
@NullMarked
package io.chronik.simulator.mutants;

import org.jspecify.annotations.NullMarked;
