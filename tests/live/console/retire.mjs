// Chooses a broker on the console's page "Retire a broker", and prints what the page shows and offers: retire.mjs ADDRESS ID
import { createRequire } from "node:module";
import { text } from "node:stream/consumers";

const { chromium } = createRequire(new URL("../../../tools/npm/", import.meta.url))("playwright-core");
const [address, id] = process.argv.slice(2);
const args = ["--no-sandbox", "--disable-gpu", "--disable-background-networking"];
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium", args });
const page = await browser.newPage();
const faults = [];
page.on("pageerror", (error) => faults.push(error.message));
page.on("console", (message) => message.type() === "error" && faults.push(message.text()));
await page.goto(address);
await page.getByRole("link", { name: "Retire a broker" }).click();
await page.getByRole("button", { name: `broker ${id} to retire` }).click();
await page.getByRole("button", { pressed: true }).waitFor();
const button = page.getByRole("button", { name: "Download plan" });
let plan = null;
if (await button.isEnabled()) {
  const [download] = await Promise.all([page.waitForEvent("download"), button.click()]);
  plan = await text(await download.createReadStream());
}
console.log(JSON.stringify({ verdict: await page.locator("[part=verdict]").innerText(), plan, faults }));
await browser.close();
