/// Chooses and orders test classes by what has changed. Start reading at [TestPlanner].
@NullMarked
package io.chronik.harness.plan;

import org.jspecify.annotations.NullMarked;
