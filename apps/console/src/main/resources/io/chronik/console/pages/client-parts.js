// What the list of clients and a client's page have in common.
import { oneLine, roughly } from "../format.js";
import { Notice, Toned } from "../parts.js";
import { href } from "../place.js";
import { tags } from "../view.js";

const { a } = tags;

export const library = ({ software, version }) => (software === "unknown" ? "unknown" : `${software} ${version}`);
export const latency = (of) => (of ? `${roughly(of.avgMs)} ms (max. ${roughly(of.maxMs)})` : "–");
export const Errors = (count) => (count > 0 ? Toned("bad", count.toLocaleString("en")) : "0");
export const TopicLink = (topic) => a({ href: href(["topics", topic]) }, oneLine(topic));
export const Warnings = (warnings) => warnings.map((warning) => Notice("warn", warning));
