/// The schema registry of real nodes, through its HTTP API.
@NullMarked
package io.chronik.it.registry;

import org.jspecify.annotations.NullMarked;
