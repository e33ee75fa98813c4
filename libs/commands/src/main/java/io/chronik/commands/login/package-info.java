/// `chronik login` and `chronik logout`. They talk only to a node, which talks to the identity provider.
package io.chronik.commands.login;
