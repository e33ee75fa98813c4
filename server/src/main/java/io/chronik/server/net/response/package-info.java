@NullMarked
package io.chronik.server.net.response;

import org.jspecify.annotations.NullMarked;
