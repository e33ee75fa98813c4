/// Lets a node act as a client of its own cluster, either as itself or on behalf of a user
/// (`docs/design/features.md`). Start reading at [Impersonation].
@NullMarked
package io.chronik.api.client;

import org.jspecify.annotations.NullMarked;
