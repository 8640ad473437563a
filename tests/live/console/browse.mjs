// Fills in the console's form, creates the topic if that is offered, and prints what the page shows: browse.mjs ADDRESS NAME
import { createRequire } from "node:module";

const { chromium } = createRequire(new URL("../../../tools/npm/", import.meta.url))("playwright-core");
const [address, name] = process.argv.slice(2);
const args = ["--no-sandbox", "--disable-gpu", "--disable-background-networking"];
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium", args });
const [page, faults] = [await browser.newPage(), []];
page.on("pageerror", (error) => faults.push(error.message));
page.on("console", (message) => message.type() === "error" && faults.push(message.text()));
// The form needs only podstripe/create and the element's small module.
page.on("request", (request) => /podstripe_bg/.test(request.url()) && faults.push("the full module was downloaded"));
await page.goto(address);
await page.locator("canvas").waitFor();
await page.getByLabel("Name").fill(name);
await page.getByLabel("Cleanup policy").selectOption("compact");
const [button, status] = [page.getByRole("button", { name: "Create", exact: true }), page.locator("body > p > output")];
if (await button.isEnabled()) {
  await button.click();
  await status.filter({ hasNotText: /^(Creating|Preview)/ }).waitFor();
}
const pods = await page.locator("podstripe-matrix").evaluate(({ grid }) => grid.pods);
const canaries = pods.flatMap((pod, at) => (pod ? [at] : []));
const sentence = await page.locator("[part=sentence]").innerText();
console.log(JSON.stringify({ status: await status.innerText(), sentence, canaries, faults }));
await browser.close();
