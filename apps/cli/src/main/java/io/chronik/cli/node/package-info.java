/// `chronik start`. [StartCommand] turns the command line into a node's configuration, and [NodeProcess] runs the
/// node in the foreground and handles signals. Relies on the `server` module.
@NullMarked
package io.chronik.cli.node;

import org.jspecify.annotations.NullMarked;
