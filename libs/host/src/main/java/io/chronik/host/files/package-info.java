/// What the owners of the node's own files share when they repair one (`docs/design/metadata.md`).
@NullMarked
package io.chronik.server.files;

import org.jspecify.annotations.NullMarked;
