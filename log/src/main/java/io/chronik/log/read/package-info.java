@NullMarked
package io.chronik.log.read;

import org.jspecify.annotations.NullMarked;
