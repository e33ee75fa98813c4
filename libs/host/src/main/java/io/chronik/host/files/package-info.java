/// What the owners of the node's own files share when they repair one (`docs/design/metadata.md`).
@NullMarked
package io.chronik.host.files;

import org.jspecify.annotations.NullMarked;
