@NullMarked
package io.chronik.server.config.validation;

import org.jspecify.annotations.NullMarked;
