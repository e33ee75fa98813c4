/// Transactions, as applications use them with the official Java clients.
@NullMarked
package io.chronik.it.transactions;

import org.jspecify.annotations.NullMarked;
