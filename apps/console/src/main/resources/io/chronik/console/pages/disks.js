import { useData } from "../api.js";
import { bytes, bytesPerSecond, span } from "../format.js";
import { Loaded, Notice, sized, Soft, Stack, Table, Toned } from "../parts.js";
import { tags, view } from "../view.js";

const { details, h2, summary } = tags;
const DAY_MS = 86400000;

function Full({ writableBytes, forecast }) {
  if (writableBytes === 0) return Toned("bad", "Now: producers are rejected");
  if (!forecast) return Toned("soft", "No steady growth");
  const text = `In ${span(forecast.fullInMs / 1000)} at ${bytesPerSecond(forecast.bytesPerSecond)}`;
  if (!forecast.firm) return Toned("soft", `${text}, if that lasts`);
  return forecast.fullInMs < DAY_MS ? Toned("warn", text) : text;
}

const nextToGo = ({ next }) =>
  next ? `${bytes(next.sizeBytes)} of ${next.description}, below ${bytes(next.belowFreeBytes)} free` : "Nothing";

function usesOf(disk) {
  const uses = disk.uses.filter((use) => use.sizeBytes > 0 || use.yieldableBytes > 0);
  return [
    { description: "logs", sizeBytes: disk.logsBytes },
    ...disk.largestTopics.map(({ topic, sizeBytes }) => ({
      description: `topic ${topic}`,
      sizeBytes,
      partOfLogs: true,
    })),
    ...uses.filter((use) => use.partOfLogs),
    ...uses.filter((use) => !use.partOfLogs),
    { description: "journal, metadata and other data", sizeBytes: disk.otherDataBytes },
    { description: "other programs and overhead", sizeBytes: disk.otherProgramsBytes },
  ];
}

const Uses = (disk) =>
  details(
    { key: disk.node },
    summary(`What takes the disk of node ${disk.node}`),
    Table(`Disk of node ${disk.node}`, usesOf(disk), [
      ["Use", ({ description, partOfLogs }) => (partOfLogs ? `of the logs: ${description}` : description), "wrap"],
      sized("Takes", "sizeBytes"),
      sized("Can go", "yieldableBytes"),
    ]),
  );

const Waiting = ({ node, waiting }) =>
  waiting.map(({ task, neededBytes }) => Notice("warn", `On node ${node}, ${task} needs ${bytes(neededBytes)} more.`));

/** The disks' section of the page of nodes. */
export const Disks = view(() =>
  Stack(
    h2("Disks"),
    Loaded(useData("disks"), ({ nodes, missingNodes }) => [
      Table("Disks", nodes, [
        ["Node", ({ node }) => node],
        sized("Capacity", "sizeBytes"),
        sized("Free", "freeBytes"),
        sized("Writable", "writableBytes"),
        ["Next to go", nextToGo, "wrap"],
        ["Full", Full, "wrap"],
      ]),
      missingNodes.map(({ node, reason }) => Soft(`Node ${node} ${reason}, so it has no report.`)),
      nodes.map(Waiting),
      nodes.map(Uses),
    ]),
  ),
);
