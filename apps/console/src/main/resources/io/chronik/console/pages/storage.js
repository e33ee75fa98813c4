// The object store: its problems, the backup, what each topic has in it, and what was restored from it.
import { useData } from "../api.js";
import { bytes, chronik, count, oneLine, some, span, time } from "../format.js";
import { UrlField } from "../forms.js";
import { List } from "../list.js";
import { Command, counted, Facts, Loaded, Notice, Row, sized, Soft, Stack, Table, Toned } from "../parts.js";
import { href } from "../place.js";
import { tags, view } from "../view.js";
import { UploadLag } from "./storage-parts.js";

const { a, div, h1, h2 } = tags;
const RESTORED_TOPICS_SHOWN = 20;

const utc = (ms) => (ms < 0 ? "–" : time(ms).slice(0, 19));
const total = (items, field) => items.reduce((sum, item) => sum + item[field], 0);
const TopicLink = (topic) => a({ href: href(["topics", topic, "partitions"]) }, topic);
const Warnings = (sentences) => sentences.map((sentence) => Notice("warn", oneLine(sentence)));

function RecoveryPoint({ recoveryPointMs, nowMs, intervalMs }) {
  if (recoveryPointMs < 0) return Toned("warn", "none yet");
  const ageMs = Math.max(0, nowMs - recoveryPointMs);
  return [utc(recoveryPointMs), Toned(ageMs > intervalMs ? "bad" : "soft", ` (${span(ageMs / 1000)} ago)`)];
}

const Backup = view(() => [
  h2("Backup"),
  Loaded(useData("storage/backup"), ({ backup }) =>
    backup
      ? [
          Warnings(backup.problems),
          div(
            { class: "card" },
            Facts({
              "Recovery point (UTC)": RecoveryPoint(backup),
              "Backup points": count(backup.points),
              Size: bytes(backup.sizeBytes),
              Secrets: backup.secrets,
            }),
          ),
        ]
      : Soft("The cluster is not backed up. Set chronik.backup.enable=true on all nodes."),
  ),
]);

const cutIn = ({ partitions }) => partitions.reduce((sum, each) => sum + each.cutTransactions.length, 0);
const loadingIn = ({ partitions }) => partitions.filter(({ loading }) => loading).length;

/** The report lists every partition, so it is loaded again only when the number of loading topics changes. */
const Restores = view(() => {
  const { cluster, topics = [] } = useData("storage/restores", { once: true }).data ?? {};
  if (!cluster && topics.length === 0) return null;
  const shown = topics.toSorted((one, other) => cutIn(other) - cutIn(one)).slice(0, RESTORED_TOPICS_SHOWN);
  return [
    h2("Restored from a backup"),
    cluster && [
      Soft(
        `This cluster was restored from ${oneLine(cluster.url)} at ${utc(cluster.restoredMs)} UTC,`,
        ` with the recovery point ${utc(cluster.recoveryPointMs)} UTC.`,
      ),
      Warnings(cluster.notes),
    ],
    Table("Restored topics", shown, [
      ["Topic", ({ name }) => TopicLink(name), "wrap"],
      ["Backup of (UTC)", ({ backupMs }) => utc(backupMs)],
      ["Loading partitions", (topic) => count(loadingIn(topic)), "number"],
      ["Aborted transactions", (topic) => count(cutIn(topic)), "number"],
      ["Notes", ({ notes }) => notes.join(" ") || "–", "wrap"],
    ]),
    Soft(`${some(topics.length, "topic")} in all. The command chronik backup report lists where each partition ends.`),
  ];
});

function Store({ url, problems, topics, missingNodes }, query) {
  const matching = topics.filter(({ topic }) => topic.includes(query.filter ?? ""));
  const failing = topics.filter(({ problem }) => problem);
  const loading = topics.filter(({ use }) => use === "loading");
  return [
    Warnings(problems),
    failing.length > 0 &&
      Notice(
        "warn",
        `${some(failing.length, "topic")} with a problem, such as ${failing[0].topic}: ${oneLine(failing[0].problem)}`,
      ),
    missingNodes.length > 0 && Notice("warn", `The local figures leave out node ${missingNodes.join(", ")}.`),
    url
      ? div(
          { class: "card" },
          Facts({
            "Object store": oneLine(url),
            "Remote size": bytes(total(topics, "remoteBytes")),
            "Not uploaded": bytes(total(topics, "pendingBytes")),
          }),
        )
      : Soft("This cluster has no object store. Set chronik.storage.url on all nodes, for tiered topics and backups."),
    url && Backup(),
    (url || topics.length > 0) && [
      h2("Topics"),
      Row(UrlField({ title: "Name contains", name: "filter", query })),
      List(
        "Topics",
        matching,
        [
          ["Name", ({ topic }) => TopicLink(topic), "wrap", "topic"],
          ["Use", ({ use, problem }) => (problem ? Toned("bad", `${use}, failing`) : use), null, "use"],
          counted("Partitions", "partitionCount"),
          sized("Local size", "localBytes"),
          sized("Remote size", "remoteBytes"),
          sized("Not uploaded", "pendingBytes"),
          ["Upload lag", ({ lagMs }) => UploadLag(lagMs), "number", "lagMs"],
        ],
        { empty: query.filter ? "No topic matches the filter." : "No topic is tiered or backed up." },
      ),
    ],
    Restores({ key: loading.length }),
  ];
}

const StoragePage = view(({ query }) =>
  Stack(
    h1("Storage"),
    Loaded(useData("storage"), (status) => Store(status, query)),
    Command(chronik("storage status")),
  ),
);

export default { path: "storage", title: "Storage", key: "b", group: "Cluster", order: 57, list: StoragePage };
