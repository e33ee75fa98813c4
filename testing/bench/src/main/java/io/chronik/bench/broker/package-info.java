/// Starts, pauses and stops the brokers that are measured, both Chronik and Apache Kafka. Start at [Recipe].
@NullMarked
package io.chronik.bench.broker;

import org.jspecify.annotations.NullMarked;
