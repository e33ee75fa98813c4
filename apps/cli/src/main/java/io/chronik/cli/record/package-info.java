/// `chronik produce` and `chronik consume`, built on Kafka's producer and consumer. Filters come from
/// `io.chronik.admin.record`. Start reading at [ProduceCommand] or [ConsumeCommand].
@NullMarked
package io.chronik.cli.record;

import org.jspecify.annotations.NullMarked;
