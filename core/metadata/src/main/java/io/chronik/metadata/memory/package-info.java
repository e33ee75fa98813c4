/// How much heap the metadata takes on a node, and how much it may take. Start with [MetadataAdmission].
@NullMarked
package io.chronik.metadata.memory;

import org.jspecify.annotations.NullMarked;
