@NullMarked
package io.chronik.bench.broker;

import org.jspecify.annotations.NullMarked;
