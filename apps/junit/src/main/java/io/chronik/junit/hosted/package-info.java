/// The part that runs in the node's own class loader, with the `server` and `admin` modules and their libraries.
/// Start reading at [HostedNode]. Not a public API.
@NullMarked
package io.chronik.junit.hosted;

import org.jspecify.annotations.NullMarked;
