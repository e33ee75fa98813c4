/// Runs a Kafka Streams application in its own process against a cluster.
@NullMarked
package io.chronik.it.streams;

import org.jspecify.annotations.NullMarked;
