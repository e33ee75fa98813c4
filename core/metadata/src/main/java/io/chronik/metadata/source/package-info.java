/// How the rest of a node reads the committed metadata, and follows its changes.
@NullMarked
package io.chronik.metadata.source;

import org.jspecify.annotations.NullMarked;
