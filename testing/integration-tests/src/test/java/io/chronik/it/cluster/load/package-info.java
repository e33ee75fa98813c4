/// A steady producer load for cluster tests, and the record of its acknowledgements.
@NullMarked
package io.chronik.it.cluster.load;

import org.jspecify.annotations.NullMarked;
