/// A node's static configuration as immutable, typed values. [NodeConfig] is what the rest of the node reads;
/// [NodeSettings] has every setting by its Kafka name. The names, types and defaults are in
/// `io.chronik.metadata.config`.
///
/// Start reading at [NodeConfig]. The subpackages produce it:
///
/// - `loader` reads the file, the environment and the flags, and validates each setting by itself.
/// - `validation` checks settings against each other, and dynamic changes against the running node.
/// - `sasl` parses each listener's SASL and JAAS configuration.
@NullMarked
package io.chronik.host.config;

import org.jspecify.annotations.NullMarked;
