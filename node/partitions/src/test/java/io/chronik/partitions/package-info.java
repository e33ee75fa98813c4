@NullMarked
package io.chronik.partitions;

import org.jspecify.annotations.NullMarked;
