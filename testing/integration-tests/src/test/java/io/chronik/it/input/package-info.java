/// Sends invalid frames, record batches and transactional requests to a running node.
@NullMarked
package io.chronik.it.input;

import org.jspecify.annotations.NullMarked;
