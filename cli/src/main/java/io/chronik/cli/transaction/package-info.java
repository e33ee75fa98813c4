/// `chronik transactions`: lists, describes and aborts transactions.
@NullMarked
package io.chronik.cli.transaction;

import org.jspecify.annotations.NullMarked;
