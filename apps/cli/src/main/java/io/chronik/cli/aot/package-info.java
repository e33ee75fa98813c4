/// The training runs for the JVM's ahead-of-time (AOT) caches, which shorten the start of nodes and commands
/// (`docs/design/runtime.md`). The launcher runs [NodeRehearsal] and [CommandRehearsal] once per build and
/// JVM, and the JVM records the classes that they load. Add a command to [TrainingCommands] if its start time
/// matters.
@NullMarked
package io.chronik.cli.aot;

import org.jspecify.annotations.NullMarked;
