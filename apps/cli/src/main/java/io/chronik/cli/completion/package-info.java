/// `chronik completion`: completion scripts for bash, zsh and fish. Each script is a small function that walks the
/// command line, plus a table generated from the picocli model ([CompletionWords]). The scripts run `chronik` only
/// to look up names in the cluster ([NamesCommand]). Start reading at [CompletionCommand].
@NullMarked
package io.chronik.cli.completion;

import org.jspecify.annotations.NullMarked;
