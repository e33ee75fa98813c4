/// The console's routes for sessions, the cluster, topics, groups, transactions and security.
///
/// Each `*Routes` class declares its routes, the records of their responses and their handlers. The handlers call the
/// `admin` module through the user's clients. Record components are released JSON fields and must keep their names.
/// Start reading at [TopicRoutes].
@NullMarked
package io.chronik.console.api;

import org.jspecify.annotations.NullMarked;
