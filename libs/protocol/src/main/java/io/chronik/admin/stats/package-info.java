/// A node's recent statistics, as it sends them to the console.
@NullMarked
package io.chronik.admin.stats;

import org.jspecify.annotations.NullMarked;
