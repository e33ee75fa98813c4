@NullMarked
package io.chronik.log.segment;

import org.jspecify.annotations.NullMarked;
