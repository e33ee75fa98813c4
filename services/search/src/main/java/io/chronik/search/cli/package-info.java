/// `chronik search`: turns options into a request of Elasticsearch's API, and prints the hits. Start reading at
/// [SearchCommand].
@NullMarked
package io.chronik.search.cli;

import org.jspecify.annotations.NullMarked;
