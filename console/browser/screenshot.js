// Takes the screenshot for the README: the overview of three nodes that run the demo.
import { setTimeout as sleep } from "node:timers/promises";
import { background, openPage, startCluster } from "./stage.js";

// A chart spans at least two minutes, so the demo has to run for that long to fill it.
const WARM_UP_MS = 135000;

const [node] = startCluster(3, "offsets.topic.num.partitions=3", "transaction.state.log.num.partitions=3");
background(["demo"]);
await sleep(WARM_UP_MS);

const page = await openPage();
await page.setViewportSize({ width: 1200, height: 680 });
await page.goto(`http://${node.http}/`);
await page.getByText("Healthy", { exact: true }).waitFor();
await page.getByText("its lag is growing").waitFor();
await page.screenshot({ path: "../docs/images/console.png" });
await page.context().browser().close();
