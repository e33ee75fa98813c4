/// The part that runs in the child process, with the node's modules and their libraries. Start reading at
/// [HostedCluster]. Not a public API.
///
/// The cleanup between tests is frozen: fix it, but add no rules. It infers from traffic what an application uses, so
/// each rule makes this node differ more from one in production.
@NullMarked
package io.chronik.junit.hosted;

import org.jspecify.annotations.NullMarked;
