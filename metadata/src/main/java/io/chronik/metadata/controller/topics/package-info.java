@NullMarked
package io.chronik.metadata.controller.topics;

import org.jspecify.annotations.NullMarked;
