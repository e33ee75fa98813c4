@NullMarked
package io.chronik.log.config;

import org.jspecify.annotations.NullMarked;
