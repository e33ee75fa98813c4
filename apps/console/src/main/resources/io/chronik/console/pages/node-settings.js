import { useData } from "../api.js";
import { Soft, Stack, Tabs } from "../parts.js";
import { href } from "../place.js";
import { tags, view } from "../view.js";
import { ALL_NODES, Settings } from "./settings.js";

const { h1 } = tags;

const NodeSettings = view(({ query, session, name = String(session.node) }) => {
  const { nodes = [], may } = useData("nodes/ids").data ?? {};
  const address = (node) => href(["settings", node], { filter: query.filter, changed: query.changed });
  return Stack(
    h1("Node settings"),
    Tabs(
      "Node",
      [["Cluster defaults", address(ALL_NODES)], ...nodes.map((id) => [`Node ${id}`, address(id)])],
      address(name),
    ),
    Soft(
      name === ALL_NODES
        ? "A value that you set here applies to every node without an override. Otherwise, a node uses its own configuration, and then the default."
        : "A change overrides the cluster default and the node's configuration. To change a read-only setting, edit that configuration and restart the node.",
    ),
    Settings({ kind: "node", name, query, session, may }),
  );
});

export default {
  path: "settings",
  title: "Settings",
  key: "e",
  group: "Cluster",
  order: 42,
  list: NodeSettings,
  detail: NodeSettings,
};
