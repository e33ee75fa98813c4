@NullMarked
package io.chronik.server.net.frame;

import org.jspecify.annotations.NullMarked;
