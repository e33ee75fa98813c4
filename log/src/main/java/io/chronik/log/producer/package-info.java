@NullMarked
package io.chronik.log.producer;

import org.jspecify.annotations.NullMarked;
