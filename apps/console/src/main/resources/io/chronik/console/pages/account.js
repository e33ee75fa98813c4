// The current user, and the logins that this user may see.
import { change, pathOf, useData } from "../api.js";
import { chronik, oneLine, time } from "../format.js";
import { Action, needs, Opener, UrlField } from "../forms.js";
import { List } from "../list.js";
import { Command, counted, Facts, Loaded, Soft, Stack } from "../parts.js";
import { tags, view } from "../view.js";

const { h1, h2 } = tags;

const Identity = ({ principal, superUserAs, providerGroups, clusterGroups }) => [
  Facts({ Principal: oneLine(principal), ...(superUserAs && { "Super user as": oneLine(superUserAs) }) }),
  List(
    "Your groups",
    [
      ...providerGroups.map((name) => ({ name, source: "identity provider" })),
      ...clusterGroups.map((name) => ({ name, source: "cluster" })),
    ],
    [
      ["Group", ({ name }) => `Group:${name}`, "wrap", "name"],
      ["Source", ({ source }) => source, null, "source"],
    ],
    { id: "groups", empty: "You are in no group." },
  ),
];

const Revocation = ({ id, user }) =>
  Action(
    {
      title: `Revoke a login of ${user}`,
      verb: "Revoke",
      danger: true,
      act: () => change("DELETE", `security/${pathOf("login", id)}`),
      command: chronik("security login revoke", id),
    },
    Soft("Its connections are closed on all nodes. The user can log in again."),
  );

const Logins = (logins, query, session) => [
  List(
    "Logins",
    logins.filter(({ user }) => user.includes(query.filter ?? "")),
    [
      ["User", ({ user }) => user, "wrap", "user"],
      ["Method", ({ method }) => method, null, "method"],
      counted("Groups", ({ groups }) => groups.length),
      ["From", ({ from }) => from, "wrap", "from"],
      ["Began (UTC)", ({ issuedMs }) => time(issuedMs), null, "issuedMs"],
      ["Expires (UTC)", ({ expiresMs }) => time(expiresMs), null, "expiresMs"],
      ["Action", ({ id }) => Opener("Revoke", "revoke", id, needs(session))],
    ],
  ),
  query.do === "revoke" && logins.filter(({ id }) => id === query.on).map(Revocation),
];

export const Account = view(({ query, session }) =>
  Stack(
    h1("Logins"),
    h2("You"),
    Loaded(useData("security/whoami"), Identity),
    Command(chronik("whoami")),
    h2("Current logins"),
    UrlField({ title: "User contains", name: "filter", query }),
    Loaded(useData("security/logins"), ({ logins }) => Logins(logins, query, session)),
    Command(chronik("security login list")),
  ),
);
