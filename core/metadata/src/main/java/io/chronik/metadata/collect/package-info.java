/// Collections for the parts of the metadata that grow with the cluster.
@NullMarked
package io.chronik.metadata.collect;

import org.jspecify.annotations.NullMarked;
