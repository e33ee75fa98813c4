/// One model-based test with all storage features switched on, on real nodes. `Model` and `Jobs` know what clients
/// must see, `Steps` changes the cluster, and `Site` runs it.
@NullMarked
package io.chronik.it.combined;

import org.jspecify.annotations.NullMarked;
