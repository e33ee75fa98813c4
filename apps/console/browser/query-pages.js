// The steps of pages.js that query and search the topics of the running demo.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { chronik } from "./stage.js";

export function testQueryPages({ page, dialog, open, see, button, cells, confirm, look, MARKUP }) {
  const editor = page.getByRole("textbox", { name: /^Query/ });
  const link = (name) => page.getByRole("link", { name, exact: true }).first();
  async function run(sql) {
    await editor.fill(sql);
    await editor.press("Control+Enter");
  }

  test("a linked query waits to be run, and the demo's questions get charts", async () => {
    await open("topics/demo-orders");
    await link("Query with SQL").click();
    await page.getByRole("region", { name: "Topics and columns" }).getByText("demo-payments").click();
    await button("amount").waitFor();
    assert.match(await editor.inputValue(), /FROM "demo-orders"/);
    assert.equal(await page.getByRole("status").textContent(), "");
    await editor.press("Control+Enter");
    await see("100 rows");
    await look("sql");
    await button("Next").click();
    await link("51").press("Enter");
    await link("Open the record").click();
    await see("Record in demo-orders");
    await confirm("Close");
    await page.keyboard.type("gq");
    await button("Which cities order the most?").click();
    await see("東京", page.getByRole("img", { name: "Bar chart" }));
    await look("sql-bars");
    await button("How much is paid per minute, by method?").click();
    await see("■ wallet");
    await look("sql-lines");
  });

  test("a result stays text and keeps its digits, and a query can fail or be cancelled", async () => {
    const note = JSON.stringify(`found ${MARKUP}`);
    chronik("produce asked", `{"id":9007199254740993,"note":${note},"in":{"n":9007199254740995}}\n{"id":\n`);
    await run('SELECT id, note, "in" FROM asked');
    await see("1 record could not be decoded");
    assert.equal(await cells("id").first().textContent(), "9007199254740993");
    assert.equal(await cells("in").first().textContent(), '{"n":9007199254740995}');
    await see(MARKUP, cells("note"));
    const [file] = await Promise.all([page.waitForEvent("download"), button("Download all rows as CSV").click()]);
    assert.match(readFileSync(await file.path(), "utf8"), /^id,note,in\r\n9007199254740993,found <img/);
    await run("SELECT sum(range) FROM range(100000000000000)");
    await button("Cancel").click();
    await see("Cancelled");
    await run("FROM range(20000)");
    await see("more than these 10,000 rows");
    await run("SELECT nothing FROM asked");
    await see("nothing", page.getByRole("alert"));
    await page.getByText("History", { exact: true }).click();
    await look("sql-error");
    await link("FROM range(20000)").click();
    await page.getByRole("alert").waitFor({ state: "detached" });
    assert.equal(await editor.inputValue(), "FROM range(20000)");
  });

  test("an Iceberg table shows its rows, its errors and its catalog, and why it has stopped", async () => {
    await open("iceberg");
    await see("There is no table");
    chronik("topic alter asked -c chronik.iceberg.enable=true -c chronik.iceberg.commit.interval.ms=500");
    await see(/^2$/, cells("Rows"));
    await see(/^1$/, cells("Errors"));
    await see(/^0$/, cells("Lag"));
    await see("active", cells("State"));
    const [, uri] = /uri="(.*)"/.exec(await page.getByText("load_catalog").textContent());
    assert.ok((await page.request.get(`${uri}/v1/namespaces/chronik/tables/asked`)).ok());
    chronik("topic alter asked -c chronik.iceberg.mode=latest");
    await see(/asked is stopped: .*mode/, page.getByRole("alert"));
    await look("iceberg");
    chronik("topic alter asked -d chronik.iceberg.enable");
    await see("disabled", cells("State"));
  });

  test("search is enabled, and its highlighted hits stay text and lead to their records", async () => {
    await open("topics/asked/search?q=found");
    await button("Enable search").click();
    await confirm("Enable");
    await see("Index: ready · 2 records");
    await button("Search").click();
    await see(MARKUP, page.locator("li p", { has: page.locator("mark") }));
    await link("Partition 0, offset 0").press("Enter");
    await see("9007199254740993", dialog);
    await confirm("Close");
    await open("topics/demo-reviews/search");
    await see("Index: ready · 100 records");
    await link("Which deliveries went wrong?").click();
    await see("parcel", page.locator("mark"));
    await look("search");
    await page.getByRole("searchbox").fill("refund (twice");
    await page.keyboard.press("Enter");
    await see("Searched for the plain words");
    chronik("topic alter asked -d chronik.search.enable");
    chronik("topic alter demo-reviews -d chronik.search.enable");
  });
}
