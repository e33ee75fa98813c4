import { pathOf, useData } from "../api.js";
import { chronik } from "../format.js";
import { UrlField } from "../forms.js";
import { Command, counted, Loaded, Stack, Table } from "../parts.js";
import { withQuery } from "../place.js";
import { tags, view } from "../view.js";
import { Group } from "./group.js";
import { TIME_LAG, GroupLink, Trend } from "./lag.js";
import { GroupTables } from "./queue-parts.js";
import { ShareGroup } from "./share-group.js";

const { h1 } = tags;

const ConsumerGroupTable = (groups, query) =>
  Table(
    "Groups",
    groups,
    [
      ["Name", GroupLink, "wrap"],
      ["State", ({ state }) => state],
      counted("Members", "members"),
      counted("Lag", "totalLag"),
      TIME_LAG,
      ["Trend", Trend],
      ["Topics", ({ partitions }) => [...new Set(partitions.map(({ topic }) => topic))].join(", "), "wrap"],
    ],
    {
      empty: query.filter
        ? "No group matches the filter."
        : `There are no groups that you are authorized to see. To create one, run: ${chronik("consume", "TOPIC", "-g", "GROUP")}`,
    },
  );

const Groups = view(({ query }) => {
  const page = { filter: query.filter, skip: query.skip };
  return Stack(
    h1("Groups"),
    UrlField({ title: "Name contains", name: "filter", query }),
    GroupTables({
      consumer: useData(withQuery("groups", page)),
      share: useData(withQuery("share-groups", page)),
      consumerTable: (groups) => ConsumerGroupTable(groups, query),
      withTopics: true,
      query,
    }),
    Command(chronik("group list")),
  );
});

const AnyGroup = view((page) =>
  Loaded(useData(pathOf("group", page.name, "/type"), { once: true }), ({ type }) =>
    (type === "Share" ? ShareGroup : Group)(page),
  ),
);

export default {
  path: "groups",
  title: "Groups",
  key: "g",
  group: "Applications",
  order: 30,
  list: Groups,
  detail: AnyGroup,
};
