/// What is asked of a cluster, by Kafka's protocol, and what the answers mean. The command line prints it, the console
/// serves it. Everything blocks; what fails is a [Failure] with one line for a person.
@NullMarked
package io.chronik.admin;

import org.jspecify.annotations.NullMarked;
