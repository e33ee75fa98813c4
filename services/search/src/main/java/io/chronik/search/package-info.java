/// Full-text and vector search over topics.
@NullMarked
package io.chronik.search;

import org.jspecify.annotations.NullMarked;
