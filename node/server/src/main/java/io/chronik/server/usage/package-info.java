/// Reports the sizes and offsets of logs to the node that serves the console.
@NullMarked
package io.chronik.server.usage;

import org.jspecify.annotations.NullMarked;
