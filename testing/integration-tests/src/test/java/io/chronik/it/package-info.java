/// Integration tests with real processes and real clients. This package tests the `chronik` command itself.
@NullMarked
package io.chronik.it;

import org.jspecify.annotations.NullMarked;
