/// The indexes that one search reads, and the fields and documents in them.
@NullMarked
package io.chronik.search.query.scope;

import org.jspecify.annotations.NullMarked;
