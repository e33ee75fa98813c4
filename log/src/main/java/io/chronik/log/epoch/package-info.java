@NullMarked
package io.chronik.log.epoch;

import org.jspecify.annotations.NullMarked;
