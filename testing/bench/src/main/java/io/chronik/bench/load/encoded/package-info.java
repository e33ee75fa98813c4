/// Producers whose requests are encoded once, so that the broker is the bottleneck also with TLS and compression.
@NullMarked
package io.chronik.bench.load.encoded;

import org.jspecify.annotations.NullMarked;
