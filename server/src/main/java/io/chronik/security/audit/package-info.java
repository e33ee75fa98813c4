@NullMarked
package io.chronik.security.audit;

import org.jspecify.annotations.NullMarked;
