// What the overview and the list of nodes both show about a node.
import { byteRated, rated, sized } from "../parts.js";
import { href } from "../place.js";
import { tags } from "../view.js";

const { a } = tags;

export const NodeLink = ({ id }) => a({ href: href(["settings", id]), title: `Settings of node ${id}` }, id);

export const NODE_FIGURES = [
  ["Version", ({ version }) => version ?? "–", null, "version"],
  rated("Records in", ({ vitals }) => vitals?.recordsIn),
  byteRated("Bytes in", ({ vitals }) => vitals?.bytesIn),
  byteRated("Bytes out", ({ vitals }) => vitals?.bytesOut),
  sized("Size", "sizeBytes"),
  sized("Disk free", ({ vitals }) => vitals?.diskFreeBytes),
];
