@NullMarked
package io.chronik.server.quorum.transport;

import org.jspecify.annotations.NullMarked;
