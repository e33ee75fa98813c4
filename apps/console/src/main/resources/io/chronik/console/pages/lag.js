// The link to a consumer group and the cells for its lag, which several pages show.
import { oneLine } from "../format.js";
import { timed, Toned } from "../parts.js";
import { href } from "../place.js";
import { tags } from "../view.js";

const { a } = tags;
const TRENDS = { growing: ["warn", "↗ growing"], shrinking: ["good", "↘ shrinking"], steady: ["soft", "→ steady"] };

export const Trend = ({ trend }) => (trend ? Toned(...TRENDS[trend]) : "–");
export const GroupLink = ({ group }) =>
  a({ href: href(["groups", group]) }, group.trim() ? oneLine(group) : `"${oneLine(group)}"`);
export const TIME_LAG = timed("Time lag", "lagSeconds");
