/// Compares whole responses, field by field, with responses recorded from Apache Kafka.
///
/// The scenarios and Kafka's responses are text files in this package's resources; `Script` describes their format.
/// `ResponsesTest` replays them against a node. `testing/integration-tests/requests.sh record` runs them against Kafka
/// and rewrites the responses.
@NullMarked
package io.chronik.it.responses;

import org.jspecify.annotations.NullMarked;
