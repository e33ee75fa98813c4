/// A node: its sockets and threads, and the wiring of everything that decides and stores.
///
/// Start reading at [Node][io.chronik.server.Node], which starts and stops it. Groups, transactions, security and
/// the console are not in this module; they plug in as [features][io.chronik.server.feature.Feature].
@NullMarked
package io.chronik.server;

import org.jspecify.annotations.NullMarked;
