// Writes the pictures of docs/calculator.md: make calculator-pictures
import { rmSync } from "node:fs";
import { inRepository } from "./test/support/repository.mjs";
import { Site, fill, press, settled } from "./test/support/site.mjs";

const folder = inRepository("docs/calculator");
rmSync(folder, { recursive: true, force: true });

const site = await new Site().start();
const page = await site.open("", { viewport: { width: 1400, height: 860 }, colorScheme: "light" });
await page.screenshot({ path: `${folder}/light.png` });

await page.getByLabel("Sample", { exact: true }).selectOption("60-brokers");
await settled(page);
await page.getByRole("region", { name: "Choose the pod" }).screenshot({ path: `${folder}/pod.png` });

await page.getByLabel("Sample", { exact: true }).selectOption("12-brokers");
await press(page, "Add brokers");
await press(page, "Retire brokers");
await fill(page, "Brokers to retire", "4, 8");
await page.getByRole("button", { name: "Retire brokers 4, 8" }).click();
await page.mouse.move(0, 0);
await page.screenshot({ path: `${folder}/changes.png` });
await site.stop();
