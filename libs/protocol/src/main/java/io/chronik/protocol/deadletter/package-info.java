/// The headers of a dead letter.
@NullMarked
package io.chronik.protocol.deadletter;

import org.jspecify.annotations.NullMarked;
