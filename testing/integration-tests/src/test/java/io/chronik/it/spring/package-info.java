/// Runs a Spring Kafka application in its own process against a cluster.
@NullMarked
package io.chronik.it.spring;

import org.jspecify.annotations.NullMarked;
