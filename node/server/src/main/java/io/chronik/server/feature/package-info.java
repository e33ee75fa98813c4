/// The interface through which a feature, such as consumer groups or the console, plugs into a node
/// (`docs/design/features.md`).
///
/// Start reading at [Feature][io.chronik.server.feature.Feature]. Each of its phases gets a context that holds what
/// exists in that phase. `docs/contributing/add-a-feature.md` builds a feature step by step.
@NullMarked
package io.chronik.server.feature;

import org.jspecify.annotations.NullMarked;
