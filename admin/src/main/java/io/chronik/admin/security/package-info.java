/// Users and rules.
@NullMarked
package io.chronik.admin.security;

import org.jspecify.annotations.NullMarked;
