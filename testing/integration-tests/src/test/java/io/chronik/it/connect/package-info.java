/// Runs unmodified Kafka Connect and MirrorMaker 2 from Maven Central against a cluster.
@NullMarked
package io.chronik.it.connect;

import org.jspecify.annotations.NullMarked;
