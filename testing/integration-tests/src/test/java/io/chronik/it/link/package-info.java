/// Cluster links from a real Apache Kafka and between Chronik clusters. Logs are compared with plain consumers
/// ([TopicContents]), so that these tests do not depend on `chronik link verify` being right.
@NullMarked
package io.chronik.it.link;

import org.jspecify.annotations.NullMarked;
