// What the pages of links and of topics show about mirrors.
import { oneLine } from "../format.js";
import { counted, Notice, timed, Toned } from "../parts.js";
import { href } from "../place.js";
import { tags } from "../view.js";

const { a, span } = tags;
const TONES = { mirroring: "good", paused: "warn", failed: "bad", promoting: "warn", promoted: "soft" };

export const LinkState = ({ state }) => Toned(TONES[state], state);
export const LinkName = (name) => a({ href: href(["links", name]) }, oneLine(name));

export const LAG_COLUMNS = [counted("Lag in records", "lagRecords"), timed("Lag in time", "lagSeconds")];

export const MirrorBadge = (mirror) =>
  mirror && span({ class: `badge ${mirror.state === "mirroring" ? "soft" : TONES[mirror.state]}` }, "mirror");

export const MirrorNotice = (mirror) =>
  mirror &&
  Notice(
    mirror.state === "failed" ? "bad" : "soft",
    "This topic is a read-only mirror of link ",
    LinkName(mirror.link),
    ` (${mirror.state}). It accepts producers once it is promoted.`,
  );

/** A throttle as the command line spells it, in the largest unit that keeps it exact. */
export function rate(bytesPerSecond) {
  if (!bytesPerSecond) return "off";
  const units = { GB: 1e9, GiB: 2 ** 30, MB: 1e6, MiB: 2 ** 20, KB: 1e3, KiB: 2 ** 10, B: 1 };
  const [unit, size] = Object.entries(units).find(([, each]) => bytesPerSecond % each === 0);
  return `${bytesPerSecond / size}${unit}/s`;
}
