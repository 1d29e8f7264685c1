import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { DESK, findings, PHONE } from './browser';
import { accessibilityFaults, overflowingTexts, switchLanguage, unreachableControls } from './in_page';
import { setting } from './network';

const AXE = readFileSync('web/node_modules/axe-core/axe.min.js', 'utf8');
const PICTURE_HEIGHT_MAX = 2400;
// axe takes most of the time. It sees each language and each width once.
const VIEWS = [
  { size: DESK, language: 'en', withAxe: false },
  { size: DESK, language: 'zh', withAxe: true },
  { size: PHONE, language: 'zh', withAxe: false },
  { size: PHONE, language: 'en', withAxe: true },
];

export async function takePicture(page: Page, name: string): Promise<string> {
  const path = `${setting.build}/console-pictures/${name}.png`;
  const fullPage = await page.evaluate(() => !document.querySelector('dialog[open]'));
  await page.screenshot({
    path,
    fullPage,
    clip: { x: 0, y: 0, width: DESK.width, height: PICTURE_HEIGHT_MAX },
    caret: 'initial',
  });
  return path;
}

/** Examines the screen in both languages and both widths, and saves its pictures. */
export async function check(page: Page, name: string) {
  const before = {
    size: page.viewportSize() ?? DESK,
    language: await page.evaluate(() => document.documentElement.lang.slice(0, 2)),
  };
  const show = async ({ size, language }: typeof before) => {
    if (page.viewportSize()?.width !== size.width) await page.setViewportSize(size);
    await page.evaluate(switchLanguage, language);
    await page.locator('.loading').first().waitFor({ state: 'hidden' });
  };
  if (await page.evaluate(() => !window.axe)) await page.evaluate(`${AXE};0`);
  for (const view of VIEWS) {
    await show(view);
    const picture = `${name}-${view.language}-${view.size.width}`;
    await takePicture(page, picture);
    // The watch sees only changes, and so not a text that has ignored the switch.
    if (view.language === 'zh') await page.evaluate(() => window.reportEnglish(document.body));
    for (const examine of view.withAxe ? [overflowingTexts, unreachableControls, accessibilityFaults] : [overflowingTexts]) {
      for (const fault of await page.evaluate<string[]>(examine)) findings.add(`${picture}: ${fault}`);
    }
  }
  await show(before);
}
