/// Lets a node act as a client of its own cluster, either as itself or on behalf of a console user
/// (`docs/design/features.md`).
///
/// Start reading at [Impersonation][io.chronik.server.impersonation.Impersonation].
@NullMarked
package io.chronik.server.impersonation;

import org.jspecify.annotations.NullMarked;
