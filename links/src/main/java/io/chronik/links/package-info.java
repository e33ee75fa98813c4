/// Cluster links, as a feature of the server. A link mirrors topics from another Kafka-compatible cluster, and keeps
/// their offsets.
@NullMarked
package io.chronik.links;

import org.jspecify.annotations.NullMarked;
