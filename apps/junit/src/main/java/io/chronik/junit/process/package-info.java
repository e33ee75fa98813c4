/// Starts and calls the child process, with nothing but the JDK. Start reading at [HostProcess]. Not a public API.
@NullMarked
package io.chronik.junit.process;

import org.jspecify.annotations.NullMarked;
