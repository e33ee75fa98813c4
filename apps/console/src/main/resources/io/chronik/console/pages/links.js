import { useData } from "../api.js";
import { chronik, count, some } from "../format.js";
import { needs, Opener } from "../forms.js";
import { List } from "../list.js";
import { Command, Loaded, Row, Soft, Stack, Toned } from "../parts.js";
import { tags, view } from "../view.js";
import { LinkCreation } from "./link-form.js";
import { LAG_COLUMNS, LinkName, LinkState } from "./link-parts.js";
import { Link } from "./link.js";

const { h1 } = tags;

function Problems({ link: { mirrors, problems } }) {
  const failed = Object.values(mirrors).filter((state) => state === "failed").length;
  if (failed > 0) return Toned("bad", `${some(failed, "topic")} failed`);
  return problems[0] ?? "–";
}

const Links = view(({ query, session }) =>
  Stack(
    Row(h1("Links"), Opener("Create a link", "create", null, { class: "main", ...needs(session) })),
    Soft("A link mirrors topics from Kafka or another Chronik cluster, with the same offsets."),
    Loaded(useData("links"), (links) =>
      List(
        "Links",
        links,
        [
          ["Name", ({ link }) => LinkName(link.name), "wrap", ({ link }) => link.name],
          ["State", ({ link }) => LinkState(link), null, ({ link }) => link.state],
          ["Source", ({ link }) => link.source, "wrap", ({ link }) => link.source],
          [
            "Topics",
            ({ link }) => count(Object.keys(link.mirrors).length),
            "number",
            ({ link }) => Object.keys(link.mirrors).length,
          ],
          ...LAG_COLUMNS,
          ["Problems", Problems, "wrap"],
        ],
        { empty: "There are no links." },
      ),
    ),
    Command(chronik("link status")),
    query.do === "create" && LinkCreation(),
  ),
);

export default { path: "links", title: "Links", key: "l", group: "Cluster", order: 55, list: Links, detail: Link };
