@NullMarked
package io.chronik.security.quota;

import org.jspecify.annotations.NullMarked;
