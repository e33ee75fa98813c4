/// What a node and its search process have in common: their messages, and the settings of indexes.
@NullMarked
package io.chronik.search.protocol;

import org.jspecify.annotations.NullMarked;
