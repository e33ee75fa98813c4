/// Reads what compiled classes depend on, for the tests of the architecture.
@NullMarked
package io.chronik.harness.classes;

import org.jspecify.annotations.NullMarked;
