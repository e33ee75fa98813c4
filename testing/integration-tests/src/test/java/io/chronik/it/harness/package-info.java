/// The tests of the module `harness` and of the scripts that run tests, which decide whether a failure is seen.
@NullMarked
package io.chronik.it.harness;

import org.jspecify.annotations.NullMarked;
