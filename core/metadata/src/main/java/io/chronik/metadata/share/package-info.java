/// What the metadata knows about share groups. Their members and progress are in their coordinators.
@NullMarked
package io.chronik.metadata.share;

import org.jspecify.annotations.NullMarked;
