/// What the tests of every module share. [Deadline] says how long they wait, and [TestLauncher] runs them for
/// `./check`. The tests of this module are in `integration-tests`, because every module with tests depends on it.
@NullMarked
package io.chronik.harness;

import org.jspecify.annotations.NullMarked;
