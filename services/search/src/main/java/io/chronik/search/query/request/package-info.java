/// Reads the JSON of a request and the values in it: numbers, dates, durations and patterns.
@NullMarked
package io.chronik.search.query.request;

import org.jspecify.annotations.NullMarked;
