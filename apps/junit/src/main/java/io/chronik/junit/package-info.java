/// Runs a node inside the JVM of an application's tests (docs/testing.md). The node has its own class loader, so
/// its libraries cannot conflict with the application's. Start reading at [ChronikExtension], the only public API.
@NullMarked
package io.chronik.junit;

import org.jspecify.annotations.NullMarked;
