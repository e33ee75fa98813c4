/// The catalog of topic, group and node settings: their names, types, defaults and valid values, and whether
/// Chronik honours them. The rows are in the `.tsv` resources of this package.
///
/// Start reading at [KafkaConfigCatalog]. [EffectiveConfig] resolves the value that applies, from a metadata image.
@NullMarked
package io.chronik.metadata.config;

import org.jspecify.annotations.NullMarked;
