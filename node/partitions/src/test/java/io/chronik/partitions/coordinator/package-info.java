@NullMarked
package io.chronik.partitions.coordinator;

import org.jspecify.annotations.NullMarked;
