// The dialog that deletes a topic. It says whether that can be undone.
import { change, pathOf, useData } from "../api.js";
import { chronik, span } from "../format.js";
import { Check, Deletion } from "../forms.js";
import { Notice, Soft } from "../parts.js";
import { href } from "../place.js";
import { useState, view } from "../view.js";

export const PROTECTION = "chronik.deletion.protection";

export const isProtected = (settings) => settings?.[PROTECTION]?.trim().toLowerCase() === "true";

const named = (nodes) => `${nodes.length === 1 ? "node" : "nodes"} ${nodes.join(", ")}`;

export const TopicDeletion = view(({ name, internal }) => {
  const trash = useData("trash/status", { once: true }).data;
  const { data: outlook, error } = useData(`trash/outlook?${new URLSearchParams({ topic: name })}`);
  const fullNodes = Object.values(outlook?.fullNodes ?? {}).flat();
  const [purge, setPurge] = useState(false);
  const hasTrash = !internal && !trash?.disabledReason;
  const undoable = hasTrash && !purge && fullNodes.length === 0;
  return Deletion(
    {
      noun: "topic",
      name,
      verb: undoable ? "Move to the trash" : "Delete permanently",
      act: () => change("DELETE", pathOf("topic", name), { purge }),
      then: () => href(["topics"]),
      command: chronik("topic delete", name, purge && "--purge"),
    },
    Soft(
      undoable && !outlook && !error
        ? "Asking the nodes whether the deletion can be undone…"
        : undoable
          ? `Clients lose the topic at once. You can restore it from the trash for ${span(trash && trash.retentionMs / 1000)}, unless a disk fills.`
          : `This deletes all records of the topic on all nodes, and cannot be undone. ${trash?.disabledReason ?? ""}`,
    ),
    hasTrash &&
      fullNodes.length > 0 &&
      Notice("warn", `There is too little disk space on ${named(fullNodes)} to keep it in the trash.`),
    undoable &&
      outlook?.silentNodes.length > 0 &&
      Notice("warn", `It is unknown whether the trash has room on ${named(outlook.silentNodes)}.`),
    undoable && error && Notice("warn", "It is unknown whether the trash has room."),
    hasTrash && Check("Purge it, and earlier topics of this name in the trash", purge, setPurge),
  );
});
