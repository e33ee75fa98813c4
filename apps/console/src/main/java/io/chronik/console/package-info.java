/// The web console: a single-page application and the HTTP API under `/v1` that it is built on.
///
/// The console is a Kafka client inside the node. It shares the `admin` module with the command line and acts in the
/// name of its user, so the cluster's ACLs, quotas and audit log apply (`docs/design/features.md`). The
/// JavaScript sources are this module's resources; [Assets] serves them. Start reading at [ConsoleFeature].
@NullMarked
package io.chronik.console;

import org.jspecify.annotations.NullMarked;
