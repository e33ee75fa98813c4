/// Builds a `NodeConfig` from the properties file, `KAFKA_*` variables, `--set` and flags. It resolves config
/// providers, translates the settings of older Kafka releases and container images, and reports all problems at
/// once. It writes nothing to disk.
///
/// Start reading at [NodeConfigLoader]. Relies on `config.validation` for the checks that span several settings.
@NullMarked
package io.chronik.host.config.loader;

import org.jspecify.annotations.NullMarked;
