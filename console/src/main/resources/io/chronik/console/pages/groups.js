import { useData } from "../api.js";
import { chronik, oneLine, span } from "../format.js";
import { UrlField } from "../forms.js";
import { Command, counted, Loaded, Pager, Stack, Table, Toned } from "../parts.js";
import { href, withQuery } from "../place.js";
import { tags, view } from "../view.js";

const { a, h1 } = tags;
const TRENDS = { growing: ["warn", "↗ growing"], shrinking: ["good", "↘ shrinking"], steady: ["soft", "→ steady"] };

export const Trend = ({ trend }) => (trend ? Toned(...TRENDS[trend]) : "–");
export const GroupLink = ({ group }) =>
  a({ href: href(["groups", group]) }, group.trim() ? oneLine(group) : `"${oneLine(group)}"`);
export const BEHIND = ["Behind", ({ lagSeconds }) => span(lagSeconds), "number"];

export const Groups = view(({ query }) =>
  Stack(
    h1("Groups"),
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
          BEHIND,
          ["Trend", Trend],
          ["Topics", ({ partitions }) => [...new Set(partitions.map(({ topic }) => topic))].join(", "), "wrap"],
        ],
        {
          empty: query.filter
            ? "No name contains that."
            : `There is no group that you may see. This makes one: ${chronik("consume", "TOPIC", "-g", "GROUP")}`,
        },
      ),
      Pager(total, query),
    ]),
    Command(chronik("group list")),
  ),
);
