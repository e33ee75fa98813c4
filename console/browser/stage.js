// A cluster of the distribution in a directory of its own, and a browser before it.
import { execFileSync, spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { chromium } from "playwright-core";

const shell = (line) => execFileSync("sh", ["-c", line], { encoding: "utf8" }).trim();
const program = process.env.CHRONIK ?? shell("ls $PWD/../cli/target/chronik-*/chronik-*/bin/chronik");
export const directory = mkdtempSync(`${tmpdir()}/chronik-browser-`);
const children = [];

export const chronik = (args, input) =>
  execFileSync(program, args.split?.(" ") ?? args, { cwd: directory, encoding: "utf8", input, stdio: "pipe" });

/** Until this process ends. */
export function background(args, other = program) {
  children.push(spawn(other, args, { cwd: directory, stdio: ["pipe", "ignore", "ignore"] }));
  children.at(-1).unref();
  return children.at(-1);
}

export function startCluster(count, ...settings) {
  const nodes = JSON.parse(
    chronik(["dev", "cluster", count, "--any-port", "-o", "json", ...settings.flatMap((each) => ["--set", each])]),
  );
  process.env.CHRONIK_BOOTSTRAP = nodes.map((node) => node.kafka).join(",");
  return nodes;
}

process.on("exit", () => {
  children.forEach((child) => child.kill("SIGKILL"));
  chronik("dev stop --kill");
  if (!process.env.KEEP) rmSync(directory, { recursive: true });
});

export async function openPage() {
  const browser = await chromium.launch({
    executablePath: shell("command -v chromium"),
    args: ["--disable-gpu", "--disable-quic", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
  });
  const page = await browser.newPage({ ignoreHTTPSErrors: true, viewport: { width: 1280, height: 800 } });
  page.setDefaultTimeout(Number(process.env.PATIENCE_MS ?? 90000));
  return page;
}
