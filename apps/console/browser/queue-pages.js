// The step of pages.js that looks at the share group of the running demo.
import assert from "node:assert/strict";
import { test } from "node:test";

export function testQueuePages({ page, dialog, open, see, button, fill, cells, confirm, look }) {
  test("a share group shows its records by state, and its settings can be changed", async () => {
    const some = (title) =>
      cells(title)
        .filter({ hasText: /^[1-9]/ })
        .first()
        .waitFor();
    await open("topics/demo-emails/groups");
    await page.getByRole("link", { name: "demo-mailer" }).click();
    await see("chronik-cli-demo-mailer", cells("Client"));
    await some("Delayed");
    await some("Dead");
    await look("share-group");
    await page.getByRole("link", { name: "In flight" }).click();
    await page.getByRole("columnheader", { name: "Lock expires in" }).waitFor();
    await look("in-flight");
    await page.getByLabel("Offset", { exact: true }).fill("999999");
    await see("No consumer is listed for this offset");
    await page.getByRole("link", { name: "Dead letters" }).click();
    await see("dlq.demo-emails");
    await fill("Failed since", "yesterday", page);
    await button("Count").click();
    await see("is not a time");
    await fill("Failed since", "1h", page);
    await button("Count").click();
    await see("Would redrive");
    await button("Redrive").click();
    await see("Redrove");
    await open("groups/demo-mailer/settings?filter=backoff");
    await button("Change chronik.share.retry.backoff.ms").click();
    await fill("Value", "soon");
    await button("Save", dialog).click();
    await see("INVALID_CONFIG");
    await fill("Value", "7000");
    await confirm("Save");
    await see("7 seconds");
    await button("Reset offsets").click();
    await see("will be read again");
    await see("This cannot be undone");
    assert.ok(await button("Reset", dialog).isDisabled());
    await confirm("Close");
  });
}
