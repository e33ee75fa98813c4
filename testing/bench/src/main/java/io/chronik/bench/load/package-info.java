/// The clients that put load on a broker, and the figures that they record. Start at [JavaProducer].
@NullMarked
package io.chronik.bench.load;

import org.jspecify.annotations.NullMarked;
