/// `chronik queue`: commands for share groups that are used as work queues. `chronik group` shows their state.
@NullMarked
package io.chronik.cli.queue;

import org.jspecify.annotations.NullMarked;
