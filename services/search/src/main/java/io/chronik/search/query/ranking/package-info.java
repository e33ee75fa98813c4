/// Finds the best documents of a search: by score, by the fusion of several rankings, or by the values of fields.
@NullMarked
package io.chronik.search.query.ranking;

import org.jspecify.annotations.NullMarked;
