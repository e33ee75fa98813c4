/// The messages about scrubs and repairs, which the CLI, the console and the nodes share.
@NullMarked
package io.chronik.admin.scrub;

import org.jspecify.annotations.NullMarked;
