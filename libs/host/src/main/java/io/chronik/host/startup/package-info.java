/// What a node and its child processes share while they start.
@NullMarked
package io.chronik.host.startup;

import org.jspecify.annotations.NullMarked;
