/// What keeps the records of a topic from being deleted.
@NullMarked
package io.chronik.protocol.holds;

import org.jspecify.annotations.NullMarked;
