/// What the test JVM and its child process share: see [Hosted]. Not a public API.
@NullMarked
package io.chronik.junit.bridge;

import org.jspecify.annotations.NullMarked;
