/// Shows the holds of a node in health, in metrics, and to clients that describe a topic.
@NullMarked
package io.chronik.server.holds.status;

import org.jspecify.annotations.NullMarked;
