@NullMarked
package io.chronik.log.checkpoint;

import org.jspecify.annotations.NullMarked;
