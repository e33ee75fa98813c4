/// The handlers of the streams group APIs (KIP-1071, KIP-1331), and the permissions that they need.
///
/// Start reading at [StreamsApis][io.chronik.groups.streams.StreamsApis]. Kafka's group coordinator assigns the tasks.
/// This package checks topologies before they reach it, and creates the internal topics that it asks for.
@NullMarked
package io.chronik.groups.streams;

import org.jspecify.annotations.NullMarked;
