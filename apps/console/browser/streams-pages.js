// The step of pages.js that shows a streams group. It plays the application with two raw requests.
import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:net";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { chronik } from "./stage.js";

// Kafka's flexible encoding, for lengths below 127.
const bytes = (...parts) => Buffer.concat(parts.map((part) => Buffer.from(part)));
const int32 = (value) => Buffer.from(Int32Array.of(value).buffer).reverse();
const string = (text) => bytes([Buffer.byteLength(text) + 1], text);
const array = (...items) => bytes([items.length + 1], ...items);
const strings = (texts = []) => array(...texts.map(string));
const struct = (...fields) => bytes(...fields, [0]);
const NULL = [0];

/** Sends version 0 to each node in turn, until the coordinator has accepted it. */
async function send(apiKey, ...fields) {
  const request = bytes([0, apiKey, 0, 0], int32(1), [0, 3], "app", [0], struct(...fields));
  const nodes = process.env.CHRONIK_BOOTSTRAP.split(",");
  for (let attempt = 0; ; attempt++) {
    const [host, port] = nodes[attempt % nodes.length].split(":");
    const socket = connect(port, host);
    socket.write(bytes(int32(request.length), request));
    const [response] = await once(socket, "data");
    socket.destroy();
    const error = response.readInt16BE(13);
    if (error === 0) return;
    assert.ok([14, 15, 16].includes(error) && attempt < 300, `error ${error}`);
    await sleep(100);
  }
}

const topic = (name) => struct(string(name), int32(0), [0, 0], array());
const subtopology = (id, { sources, changelogs = [], sinks, repartitioned = [] }) =>
  struct(
    ...[string(id), strings(sources), array(), array(...changelogs.map(topic))],
    ...[strings(sinks), array(...repartitioned.map(topic)), array()],
  );
const node = (name, type, { sources, sink, stores, next }) =>
  struct(string(name), [type], strings(sources), sink ? string(sink) : NULL, strings(stores), strings(next));

export function testStreamsPages({ page, open, see, cells, ask, look, MARKUP }) {
  test("a streams group says why it waits, and its topology is drawn", async () => {
    const [member, words] = [[string("wordcount"), string("thread")], "wordcount-words-repartition"];
    const topology = struct(
      int32(0),
      array(
        subtopology("0", { sources: ["text"], sinks: [words] }),
        subtopology("1", { repartitioned: [words], changelogs: ["wordcount-counts-changelog"] }),
      ),
    );
    const join = () =>
      send(
        88,
        ...[...member, int32(0), int32(0), NULL, NULL, int32(60000), [1], topology, array(), array(), array()],
        ...[string("process"), [255], array(), NULL, NULL, [0]],
      );
    await join();
    await open("groups/wordcount");
    await see("Source topics text are missing");
    await see("wordcount-counts-changelog", page.locator("svg"));

    const first = array(
      node("read", 1, { sources: ["text"], next: [MARKUP, "to-words"] }),
      node(MARKUP, 2, { next: ["to-words"] }),
      node("to-words", 3, { sink: words }),
    );
    const second = array(
      node("from-words", 1, { sources: [words], next: ["count"] }),
      node("count", 2, { stores: ["counts"], next: ["write"] }),
      node("write", 3, { sink: "totals" }),
    );
    await send(
      93,
      ...member,
      int32(0),
      struct(array(struct(string("0"), first), struct(string("1"), second)), array()),
    );
    chronik("topic create text");
    while ((await ask("GET", "groups/wordcount")).group.streamsMembers[0].activeTasks.length < 2) {
      await join();
      await sleep(200);
    }
    await page.reload();
    await see("0_0, 1_0", cells("Active tasks"));
    await see("topic to subtopology 1", page.locator("svg"));
    assert.equal(await page.locator("svg title", { hasText: MARKUP }).count(), 1);
    await look("streams-group");
    assert.match(chronik("group describe wordcount"), /thread +process +\S+ +0_0,1_0/);
    assert.match(chronik("group topology wordcount"), /1 +processor +count +counts,write/);
  });
}
