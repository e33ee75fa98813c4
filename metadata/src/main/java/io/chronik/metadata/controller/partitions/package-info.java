@NullMarked
package io.chronik.metadata.controller.partitions;

import org.jspecify.annotations.NullMarked;
