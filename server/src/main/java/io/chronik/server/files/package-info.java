/// What the owners of the node's own files share when they repair one (ADR 0124).
@NullMarked
package io.chronik.server.files;

import org.jspecify.annotations.NullMarked;
