/// [ProcessBudget] divides the memory of the container among the node and its child processes.
@NullMarked
package io.chronik.api.memory;

import org.jspecify.annotations.NullMarked;
