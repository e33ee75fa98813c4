@NullMarked
package io.chronik.server.config.loader;

import org.jspecify.annotations.NullMarked;
