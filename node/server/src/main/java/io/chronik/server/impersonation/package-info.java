/// Serves the requests that a node sends to its own cluster on behalf of a user (`docs/design/features.md`).
@NullMarked
package io.chronik.server.impersonation;

import org.jspecify.annotations.NullMarked;
