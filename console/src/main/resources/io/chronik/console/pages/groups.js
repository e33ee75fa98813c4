import { useData } from "../api.js";
import { chronik } from "../format.js";
import { UrlField } from "../forms.js";
import { Command, counted, Loaded, Pager, Stack, Table } from "../parts.js";
import { withQuery } from "../place.js";
import { tags, view } from "../view.js";
import { Group } from "./group.js";
import { TIME_LAG, GroupLink, Trend } from "./lag.js";

const { h1 } = tags;

const Groups = view(({ query }) =>
  Stack(
    h1("Consumer groups"),
    UrlField({ title: "Name contains", name: "filter", query }),
    Loaded(useData(withQuery("groups", { filter: query.filter, skip: query.skip })), ({ groups, total }) => [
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
      ),
      Pager(total, query),
    ]),
    Command(chronik("group list")),
  ),
);

export default { path: "groups", title: "Groups", key: "g", order: 30, list: Groups, detail: Group };
