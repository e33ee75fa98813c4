/// The benchmark cases. Each makes the same measurement for every broker. Start at [Cases].
@NullMarked
package io.chronik.bench.cases;

import org.jspecify.annotations.NullMarked;
