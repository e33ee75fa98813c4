/// The reading subset of Elasticsearch's API. Start at [io.chronik.search.query.Searches].
@NullMarked
package io.chronik.search.query;

import org.jspecify.annotations.NullMarked;
