@NullMarked
package io.chronik.log.cleaner;

import org.jspecify.annotations.NullMarked;
