@NullMarked
package io.chronik.log.sync;

import org.jspecify.annotations.NullMarked;
