/// The messages about scrubs and repairs, which the CLI, the console and the nodes share.
@NullMarked
package io.chronik.protocol.scrub;

import org.jspecify.annotations.NullMarked;
