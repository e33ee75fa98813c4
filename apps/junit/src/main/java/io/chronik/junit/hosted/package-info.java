/// The part that runs in the child process, with the node's modules and their libraries. Start reading at
/// [HostedCluster]. Not a public API.
@NullMarked
package io.chronik.junit.hosted;

import org.jspecify.annotations.NullMarked;
