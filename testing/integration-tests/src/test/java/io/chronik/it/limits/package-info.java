/// The memory limits on a live node: each kind of object is created until it is rejected.
@NullMarked
package io.chronik.it.limits;

import org.jspecify.annotations.NullMarked;
