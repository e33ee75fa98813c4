@NullMarked
package io.chronik.server.quorum.address;

import org.jspecify.annotations.NullMarked;
