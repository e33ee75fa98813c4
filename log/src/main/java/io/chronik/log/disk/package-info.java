@NullMarked
package io.chronik.log.disk;

import org.jspecify.annotations.NullMarked;
