@NullMarked
package io.chronik.server.quorum.directory;

import org.jspecify.annotations.NullMarked;
