// Takes the screenshot for the README: a filtered search in a topic of the demo.
import { background, openPage, startCluster } from "./stage.js";

const [node] = startCluster(1);
background(["demo"]);

const page = await openPage();
await page.setViewportSize({ width: 1280, height: 680 });
await page.goto(`http://${node.http}/#/groups`);
await page.getByText("demo-billing").waitFor();
await page.goto(`http://${node.http}/#/topics/demo-orders?filter=${encodeURIComponent("value.total>50")}`);
await page.getByText(/50 records · [\d,]+ searched/).waitFor();
await page.getByText(/^[\d.]+\/s$/).waitFor();
await page.screenshot({ path: "../../docs/images/console.png" });
await page.context().browser().close();
