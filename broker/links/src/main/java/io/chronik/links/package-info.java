/// Cluster links, as a feature of the server. A link mirrors topics from another Kafka-compatible cluster, and keeps
/// their offsets.
///
/// Start reading at [LinksFeature]. `service` handles clients' requests, and `supervisor` follows a source's topics,
/// groups and ACLs, which `survey` reads; both decide through `control`. Records are fetched in `fetch`, with the
/// client in `source`, and appended in `mirror`. `progress` reports the lag, and `verify` serves the comparison.
@NullMarked
package io.chronik.links;

import org.jspecify.annotations.NullMarked;
