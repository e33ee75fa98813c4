@NullMarked
package io.chronik.server.quorum.host;

import org.jspecify.annotations.NullMarked;
