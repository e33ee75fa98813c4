/// The interface through which a feature, such as consumer groups or the console, plugs into a node.
@NullMarked
package io.chronik.server.feature;

import org.jspecify.annotations.NullMarked;
