/// Topics as Iceberg tables (`docs/design/iceberg.md`). It is a feature of its own, so that neither it nor SQL can
/// disable the other, and shares SQL's decoders. Start at [IcebergFeature].
@NullMarked
package io.chronik.iceberg;

import org.jspecify.annotations.NullMarked;
