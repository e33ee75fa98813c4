@NullMarked
package io.chronik.log.file;

import org.jspecify.annotations.NullMarked;
