/// A node as a client of its own cluster, for itself or in the name of a visitor of its console (ADR 0057).
@NullMarked
package io.chronik.server.impersonation;

import org.jspecify.annotations.NullMarked;
