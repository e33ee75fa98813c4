@NullMarked
package io.chronik.server.net.tls;

import org.jspecify.annotations.NullMarked;
