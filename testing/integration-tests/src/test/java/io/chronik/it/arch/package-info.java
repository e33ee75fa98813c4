/// Checks the project's structure: the dependencies between classes, and the tests that the guarantees name. Start
/// at [ArchitectureTest].
@NullMarked
package io.chronik.it.arch;

import org.jspecify.annotations.NullMarked;
