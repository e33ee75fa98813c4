@NullMarked
package io.chronik.log.batch;

import org.jspecify.annotations.NullMarked;
