/// The HTTP routes of search, in the formats of Elasticsearch and of chronik-stream.
@NullMarked
package io.chronik.search.http;

import org.jspecify.annotations.NullMarked;
