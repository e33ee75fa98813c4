@NullMarked
package io.chronik.server.coordinator;

import org.jspecify.annotations.NullMarked;
