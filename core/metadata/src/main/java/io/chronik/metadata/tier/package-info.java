/// What the metadata knows about the object store: who owns it, and how much of each partition it holds.
@NullMarked
package io.chronik.metadata.tier;

import org.jspecify.annotations.NullMarked;
