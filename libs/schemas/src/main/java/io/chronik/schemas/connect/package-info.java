/// The logical types of Kafka Connect and Debezium, and the envelope that Connect's JSON converter writes.
///
/// Start reading at [ConnectEnvelope][io.chronik.schemas.connect.ConnectEnvelope].
@NullMarked
package io.chronik.schemas.connect;

import org.jspecify.annotations.NullMarked;
