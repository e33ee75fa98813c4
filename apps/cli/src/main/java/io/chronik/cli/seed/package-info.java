/// Initial data for a cluster: [Seed] handles `--seed` and `KAFKA_CREATE_TOPICS`, and [Demo] generates demo
/// traffic. Both use ordinary Kafka clients.
@NullMarked
package io.chronik.cli.seed;

import org.jspecify.annotations.NullMarked;
