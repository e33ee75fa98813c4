/// A node's recent statistics, as it sends them to the console.
@NullMarked
package io.chronik.protocol.stats;

import org.jspecify.annotations.NullMarked;
