// The steps of pages.js that use the schema registry. Each builds on those before it.
import assert from "node:assert/strict";
import { test } from "node:test";

const record = (name, ...fields) => JSON.stringify({ type: "record", name, fields });
const ID = { name: "id", type: "long" };
const PLACE = { name: "place", type: "Place" };

export function testSchemaPages({ page, dialog, open, see, button, fill, cells, confirm, ask, look, MARKUP }) {
  test("a schema is registered, checked before saving, and compared", async () => {
    const schema = record("Place", { name: "city", type: "string" });
    assert.equal((await ask("POST", "subjects/place/versions", { schema })).status, 200);
    await ask("POST", "topics", { topic: "visits", partitions: 1 });
    await open("topics/visits");
    await page.getByRole("link", { name: "register one" }).click();
    await fill("Schema", record("Visit", ID, PLACE));
    await button("Add a reference").click();
    await fill("Reference name", "Place");
    await fill("Reference subject", "place");
    await confirm("Register");
    await see('"Visit"');

    await button("New version").click();
    await fill("Schema", record("Visit", ID, PLACE, { name: "note", type: "string" }));
    await button("Register", dialog).click();
    await see("Nothing was registered");
    assert.match(await cells("Field").textContent(), /note/);
    assert.match(await cells("Fix").textContent(), /default/);
    await look("incompatible");
    await fill("Schema", record("Visit", ID, PLACE, { name: "note", type: "string", default: MARKUP }));
    await button("Check compatibility").click();
    await see("valid and compatible");
    await confirm("Register");
    await see(MARKUP);
    await look("subject");

    await page.getByRole("link", { name: "Compare" }).click();
    await see('"note"', page.locator("ins"));
    await look("diff");
    await open("schemas/place");
    await page.getByRole("link", { name: "visits-value" }).nth(1).waitFor();
  });

  test("a record is encoded, validated, decoded and filtered", async () => {
    await ask("PATCH", "topics/visits", { configs: { "chronik.value.schema.validation": "payload" } });
    await open("topics/visits?do=produce");
    await fill("Value", '{"id":1,"place":{"city":7}}');
    await button("Produce", dialog).click();
    await see(/place\.city/, dialog.getByRole("alert"));
    await dialog.getByLabel("Value encoding").selectOption("text");
    await button("Produce", dialog).click();
    await see(/INVALID_RECORD.*schema id/, dialog);
    await dialog.getByLabel("Value encoding").selectOption("subject");
    await fill("Value", '{"id":9007199254740993,"place":{"city":"Bern"}}');
    await button("Produce", dialog).click();
    await see('"id": 9007199254740993', dialog);
    await see("visits-value, version 2", dialog);
    await look("decoded");
    await button("Raw bytes of the value").click();
    await see(/^000000 +00 00 00 00/, dialog);

    await button("Edit and produce again").click();
    await fill("Value", '{"id":2,"place":{"city":"Basel"}}');
    await button("Produce", dialog).click();
    await see('"Basel"', dialog.locator("pre.json"));
    await open("topics/visits?filter=value.place.city%3DBasel");
    await see("1 record · 2 searched");
    await see("payload of values");
    await cells("Schema").getByRole("link", { name: "v2" }).click();
    await see('"Visit"');
  });

  test("subjects of any name open, and are configured and deleted", async () => {
    const name = `../${MARKUP} a/b?c#d%2F+東京`;
    const schema = 'syntax = "proto3"; message M { int32 n = 1; }';
    await ask("POST", "subjects/-/versions", { subject: name, schemaType: "PROTOBUF", schema });
    await open("schemas");
    await see(name);
    await look("schemas");
    await page.getByRole("link", { name }).click();
    await see("int32 n = 1;");
    await button("Change the compatibility").click();
    await dialog.getByRole("combobox").selectOption("FULL");
    await confirm("Save");
    await see("FULL");
    await button("Delete").click();
    await confirm("Soft-delete");
    await page.getByLabel("Soft-deleted subjects").click();
    await page.getByRole("link", { name }).click();
    await see("This version is soft-deleted");
    await button("Delete").click();
    assert.ok(await button("Delete permanently").isDisabled());
    await fill(`Type ${name} to confirm`, name);
    await confirm("Delete permanently");
    assert.equal((await ask("GET", `subjects/-?subject=${encodeURIComponent(name)}`)).status, 404);
  });
}
