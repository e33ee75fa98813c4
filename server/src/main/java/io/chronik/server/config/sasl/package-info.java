@NullMarked
package io.chronik.server.config.sasl;

import org.jspecify.annotations.NullMarked;
