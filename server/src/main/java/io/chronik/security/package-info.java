@NullMarked
package io.chronik.security;

import org.jspecify.annotations.NullMarked;
