/// The request that lists a cluster's clients, and its response (`docs/design/features.md`). Start reading at
/// [ClientQuery].
@NullMarked
package io.chronik.admin.client;

import org.jspecify.annotations.NullMarked;
