@NullMarked
package io.chronik.metadata.controller.nodes;

import org.jspecify.annotations.NullMarked;
