/// The messages of full-text and vector search, which the CLI and the nodes share.
@NullMarked
package io.chronik.search.message;

import org.jspecify.annotations.NullMarked;
