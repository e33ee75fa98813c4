/// Protocol extensions that change the metadata, from any node (`docs/design/features.md`).
@NullMarked
package io.chronik.server.extension;

import org.jspecify.annotations.NullMarked;
