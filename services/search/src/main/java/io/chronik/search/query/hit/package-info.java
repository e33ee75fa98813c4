/// Reads the records of hits from the log, and turns them into the hits of a response.
@NullMarked
package io.chronik.search.query.hit;

import org.jspecify.annotations.NullMarked;
