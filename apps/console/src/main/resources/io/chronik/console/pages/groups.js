import { pathOf, useData } from "../api.js";
import { chronik } from "../format.js";
import { UrlField } from "../forms.js";
import { Command, Loaded, Stack } from "../parts.js";
import { tags, view } from "../view.js";
import { Group } from "./group.js";
import { GroupTables } from "./queue-parts.js";
import { ShareGroup } from "./share-group.js";

const { h1 } = tags;

const Groups = view(({ query }) =>
  Stack(
    h1("Groups"),
    UrlField({ title: "Name contains", name: "filter", query }),
    GroupTables({
      filter: query.filter,
      empty: query.filter
        ? "No group matches the filter."
        : `There are no groups that you are authorized to see. To create one, run: ${chronik("consume", "TOPIC", "-g", "GROUP")}`,
    }),
    Command(chronik("group list")),
  ),
);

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
