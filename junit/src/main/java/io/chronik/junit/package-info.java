/// A node in the JVM of an application's tests (docs/testing.md). Start at [ChronikExtension].
@NullMarked
package io.chronik.junit;

import org.jspecify.annotations.NullMarked;
