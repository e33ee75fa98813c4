/// The headers of a dead letter.
@NullMarked
package io.chronik.admin.deadletter;

import org.jspecify.annotations.NullMarked;
