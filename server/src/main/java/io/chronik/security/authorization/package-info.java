@NullMarked
package io.chronik.security.authorization;

import org.jspecify.annotations.NullMarked;
