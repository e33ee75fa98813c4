/// Single requests to web servers, such as an identity provider.
@NullMarked
package io.chronik.tls.https;

import org.jspecify.annotations.NullMarked;
