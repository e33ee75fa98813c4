/// The checks of the simulation: what clients were told, compared with what the nodes have stored. Start at [Oracle].
@NullMarked
package io.chronik.simulator.oracle;

import org.jspecify.annotations.NullMarked;
