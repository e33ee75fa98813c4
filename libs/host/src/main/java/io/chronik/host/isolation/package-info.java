/// Keeps the failures of an optional feature away from its node (`docs/design/features.md`). It depends on no
/// other part of the server but logging, so that every part that calls a feature can use its
/// [io.chronik.host.isolation.FeatureGuard].
@NullMarked
package io.chronik.host.isolation;

import org.jspecify.annotations.NullMarked;
