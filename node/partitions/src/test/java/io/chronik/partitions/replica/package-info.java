@NullMarked
package io.chronik.partitions.replica;

import org.jspecify.annotations.NullMarked;
