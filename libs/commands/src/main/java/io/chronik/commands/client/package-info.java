/// What all commands that connect to a cluster share: the connection options, validation of client properties,
/// diagnosis of connection problems, and per-item results. Relies on Kafka's clients and the `admin` module. Start
/// reading at [ClientCommand], then [ConnectionOptions].
@NullMarked
package io.chronik.commands.client;

import org.jspecify.annotations.NullMarked;
