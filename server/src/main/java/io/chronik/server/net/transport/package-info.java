@NullMarked
package io.chronik.server.net.transport;

import org.jspecify.annotations.NullMarked;
