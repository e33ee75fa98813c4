// The step of pages.js that mirrors a topic from another node.
import assert from "node:assert/strict";
import { test } from "node:test";
import { chronik, startOtherCluster } from "./stage.js";

export function testLinkPages({ dialog, open, see, button, fill, cells, confirm, look }) {
  test("a link is tried, created, paused, promoted and deleted", async () => {
    const source = startOtherCluster();
    chronik(`produce moved -b ${source.address}`, "one\ntwo\n");
    await open("links");
    await button("Create a link").click();
    await fill("Name", "old");
    await fill("Source", source.address);
    await button("Dry run").click();
    await see("would copy 1 topic");
    await look("link-dry-run");
    await confirm("Create");
    await cells("Topic").getByRole("link", { name: "moved" }).waitFor();
    await button("Pause").click();
    await see("paused", cells("State"));
    await look("link");
    await button("Resume").click();
    await see("mirroring", cells("State"));

    await open("topics?filter=moved");
    await see("mirror", cells("Name"));
    await open("topics/moved");
    await see("read-only mirror of link old");
    assert.ok(await button("Produce").isDisabled());
    chronik("consume moved -n 2");

    await open("links/old");
    await button("Promote").click();
    assert.ok(await button("Promote", dialog).isDisabled());
    await fill("Type old to confirm", "old");
    await button("Promote", dialog).click();
    await see("nothing was lost", dialog);
    await confirm("Close");
    await button("Delete").click();
    await fill("Type old to confirm", "old");
    await confirm("Delete permanently");
    await see("There are no links");
    chronik("topic delete moved"); // It has one replica, and later steps kill nodes.
    source.stop();
  });
}
