/// The search process of a node, which starts at [io.chronik.search.child.SearchChild].
@NullMarked
package io.chronik.search.child;

import org.jspecify.annotations.NullMarked;
