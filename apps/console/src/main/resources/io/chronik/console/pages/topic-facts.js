// The summary above the tabs of a topic: its size, its subjects, and how the broker validates its records.
import { pathOf, useData } from "../api.js";
import { bytes, count, oneLine, perSecond } from "../format.js";
import { byteRated, counted, Facts, rated, sized, Soft, Toned } from "../parts.js";
import { href } from "../place.js";
import { tags, useRef } from "../view.js";
import { FORMATS, SubjectLink } from "./schema-links.js";
import { RemoteSize } from "./storage-parts.js";
import { isProtected, PROTECTION } from "./topic-delete.js";

const { a, div, span } = tags;
const CHECKS = { id: "schema id", payload: "payload" };

/** The topic's settings by name, if the user may see them, and its subjects, which are undefined while loading. */
export function useTopicSchemas(name, topic) {
  const mayDescribe = topic?.may?.includes("DESCRIBE_CONFIGS") ?? Boolean(topic);
  const configs = useData(mayDescribe ? pathOf("topic", name, "/configs") : null).data;
  const settings = configs && Object.fromEntries(configs.map(({ key, value }) => [key, value]));
  const { data, error } = useData(topic && pathOf("topic", name, "/subjects"), { once: true });
  const known = useRef();
  known.current = data ?? (error ? [] : known.current);
  return { settings, subjects: known.current, error };
}

function Size({ data, error }, { partitions }) {
  if (!data) return error?.status === 403 ? Toned("soft", "needs DESCRIBE on the cluster") : "–";
  const { sizeBytes, replicatedBytes, missingNodes, partitionBytes } = data;
  return [
    bytes(Object.keys(partitionBytes).length < partitions.length ? null : sizeBytes),
    replicatedBytes > sizeBytes && Toned("soft", ` (${bytes(replicatedBytes)} with replicas)`),
    missingNodes.length > 0 && Toned("warn", ` without node ${missingNodes.join(", ")}`),
  ];
}

function Subjects(name, { settings, subjects, error }, session) {
  if (error) return Toned("soft", oneLine(error.message));
  if (!subjects) return "–";
  if (subjects.length > 0)
    return subjects.map(({ subject, latest }) =>
      div(SubjectLink({ subject }), latest && Toned("soft", ` ${FORMATS[latest.schemaType]} v${latest.version}`)),
    );
  const context = settings?.["chronik.schema.validation.context"]?.replace(/^\./, "");
  const on = `${context ? `:.${context}:` : ""}${name}-value`;
  const register = a({ href: href(["schemas"], { do: "register", on }) }, "register one");
  return span({ class: "soft" }, "none", !session.readOnly && ["; ", register]);
}

function Validation(name, settings) {
  const checks = ["key", "value"].flatMap((part) => {
    const confluent = settings[`confluent.${part}.schema.validation`]?.toLowerCase() === "true" && CHECKS.id;
    const check = CHECKS[settings[`chronik.${part}.schema.validation`]] ?? confluent;
    return check ? `${check} of ${part}s` : [];
  });
  const onlyLogs = checks.length > 0 && settings["chronik.schema.validation.action"] === "log";
  return [
    a({ href: href(["topics", name, "settings"], { filter: "schema" }) }, checks.join(", ") || "off"),
    onlyLogs && Toned("warn", " (failures are only logged)"),
  ];
}

const Protection = (name, settings) =>
  a({ href: href(["topics", name, "settings"], { filter: PROTECTION }) }, isProtected(settings) ? "on" : "off");

export const USAGE_COLUMNS = [
  counted("Records", "records"),
  sized("Size", "sizeBytes"),
  rated("Records in", "recordsIn"),
  byteRated("Bytes in", "bytesIn"),
];

export const UsageNote = () =>
  Soft(
    "Sizes count one replica. A dash means unknown: rates take a few seconds, every leader must respond,",
    " and bytes need DESCRIBE on the cluster.",
  );

export const recordCount = (partitions) =>
  partitions.some((each) => each.highWatermark === null || each.logStartOffset === null)
    ? null
    : partitions.reduce((sum, each) => sum + (each.highWatermark - each.logStartOffset), 0);

export const TopicFacts = ({ name, topic, size, usage, storage, schemas, session }) =>
  div(
    { class: "card" },
    Facts({
      Records: count(recordCount(topic.partitions)),
      "Records in": perSecond(usage?.total.recordsIn),
      "Size on disk": Size(size, topic),
      ...(storage && { "In the object store": RemoteSize(storage) }),
      Partitions: count(topic.summary.partitions),
      Replicas: topic.summary.replicas,
      "Deletion protection": schemas.settings ? Protection(name, schemas.settings) : "–",
      Subjects: Subjects(name, schemas, session),
      "Schema validation": schemas.settings ? Validation(name, schemas.settings) : "–",
    }),
  );
