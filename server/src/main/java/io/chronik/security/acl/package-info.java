@NullMarked
package io.chronik.security.acl;

import org.jspecify.annotations.NullMarked;
