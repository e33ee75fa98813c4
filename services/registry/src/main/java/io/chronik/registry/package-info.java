/// The schema registry, as a feature of the server.
@NullMarked
package io.chronik.registry;

import org.jspecify.annotations.NullMarked;
