/// A leader's proposal to change its ISR (in-sync replicas), and the controller's response.
@NullMarked
package io.chronik.replication.isr;

import org.jspecify.annotations.NullMarked;
