/// Compares a node's authorization with Kafka's. Every version of every API is sent without each permission in
/// turn. [RecordKafkaCommand] records Kafka's responses, and [AuthorizationTest] compares the node's with them.
/// Start at [AuthorizationMatrix].
@NullMarked
package io.chronik.it.authorization;

import org.jspecify.annotations.NullMarked;
