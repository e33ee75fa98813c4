/// Carries the schema registry's REST API over the Kafka protocol, so that the CLI and the console reach the
/// registry with the address and the credentials that they already have (`docs/design/schema-registry.md`).
///
/// Start reading at [RegistryConnection].
@NullMarked
package io.chronik.admin.carrier;

import org.jspecify.annotations.NullMarked;
