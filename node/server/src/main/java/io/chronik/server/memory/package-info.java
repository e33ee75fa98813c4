/// A node's memory limits: their values, what is used of them, and the heap that it reports to the cluster. Each owner
/// of state enforces its own limit. Start with [NodeMemory].
@NullMarked
package io.chronik.server.memory;

import org.jspecify.annotations.NullMarked;
