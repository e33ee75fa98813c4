/// The loads of the cases `scale-*`, and raw clients that are light enough for them. Start at [Testbed].
@NullMarked
package io.chronik.bench.scale;

import org.jspecify.annotations.NullMarked;
