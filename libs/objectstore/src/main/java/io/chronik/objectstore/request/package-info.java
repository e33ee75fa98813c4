/// Runs a store's blocking requests on threads of their own, and bounds their time. Start at [Requests].
@NullMarked
package io.chronik.objectstore.request;

import org.jspecify.annotations.NullMarked;
