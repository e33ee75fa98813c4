/// The decisions that `chronik health` shares with the nodes' metrics, so that it agrees with the alerts.
@NullMarked
package io.chronik.protocol.health;

import org.jspecify.annotations.NullMarked;
