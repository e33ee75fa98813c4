@NullMarked
package io.chronik.log.recovery;

import org.jspecify.annotations.NullMarked;
