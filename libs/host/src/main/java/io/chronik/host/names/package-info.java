/// Host name lookups that hold up nothing else. Start at [HostNames].
@NullMarked
package io.chronik.host.names;

import org.jspecify.annotations.NullMarked;
