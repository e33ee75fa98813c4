/// Who owns the object store, and which of its objects are garbage. Nothing else deletes objects under `topics/`.
@NullMarked
package io.chronik.tiers.collect;

import org.jspecify.annotations.NullMarked;
