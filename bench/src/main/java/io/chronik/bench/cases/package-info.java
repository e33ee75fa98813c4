@NullMarked
package io.chronik.bench.cases;

import org.jspecify.annotations.NullMarked;
