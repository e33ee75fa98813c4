@NullMarked
package io.chronik.bench.load;

import org.jspecify.annotations.NullMarked;
