/// What the metadata knows about the replicas that may be elected.
@NullMarked
package io.chronik.metadata.election;

import org.jspecify.annotations.NullMarked;
