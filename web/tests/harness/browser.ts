// One Chromium for the stories of this process. Each page is a computer of its own.

import { existsSync } from 'node:fs';
import { type BrowserContextOptions, chromium, type Page } from 'playwright-core';
import { hasEnglishSentence } from '../../src/ui/english';
import { noteClickListeners, watchChinese } from './in_page';
import { loseAnswersOf, losses } from './lost_answers';
import { net, PATIENCE_MS, setting } from './network';

export const DESK = { width: 1440, height: 900 };
export const PHONE = { width: 390, height: 844 };

export const browser = await chromium.launch({ executablePath: setting.chromium, args: ['--disable-gpu'] });

/** What the running story has found. It fails at its end, so that one run shows all findings. */
export const findings = new Set<string>();
const ENGLISH = 'English on a Chinese page: ';
const expected = new WeakMap<Page, RegExp[]>();

/** Chromium logs each refused request as an error. A story that provokes one says so first: expectError(page, /403/). */
export function expectError(page: Page, pattern: RegExp) {
  expected.set(page, [...(expected.get(page) ?? []), pattern]);
}

function watch(page: Page) {
  const log = (text: string) => expected.get(page)?.some((pattern) => pattern.test(text)) || findings.add(`browser log: ${text}`);
  page.on('console', (message) => message.type() === 'error' && log(`${message.text()} ${message.location().url}`));
  page.on('console', (message) => message.text().startsWith(ENGLISH) && findings.add(message.text()));
  page.on('pageerror', (error) => log(error.stack ?? error.message));
  // Histories and proxies keep addresses. These are the numbers, names, diagnoses and items of the stories.
  const inspect = (url: string) => {
    const isPersonal = url.startsWith('http') && /999999\d{11}|\p{Script=Han}/u.test(decodeURIComponent(url));
    if (isPersonal) findings.add(`personal data in an address: ${url}`);
  };
  page.on('request', (request) => inspect(request.url()));
  page.on('framenavigated', (frame) => inspect(frame.url()));
}

type Options = BrowserContextOptions & { demo?: boolean; language?: 'zh' | 'en' };

/** An empty page, in English. Unless `demo` is set, it sees the nodes as they are outside a demonstration. */
export async function newPage({ demo = false, language = 'en', ...options }: Options = {}): Promise<Page> {
  const context = await browser.newContext({
    viewport: DESK,
    reducedMotion: 'reduce',
    timezoneId: 'America/Denver',
    locale: language === 'zh' ? 'zh-CN' : 'en-US',
    ...options,
  });
  context.setDefaultTimeout(PATIENCE_MS);
  context.on('page', watch);
  await context.addInitScript(noteClickListeners);
  await context.addInitScript(`(${watchChinese})(${hasEnglishSentence}, '${ENGLISH}')`);
  if (losses.areOn) await loseAnswersOf(context);
  if (!demo) {
    await context.route('**/console/config.json', async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, json: { ...(await response.json()), demo: undefined } });
    });
  }
  return context.newPage();
}

export async function loginFile(profile: string): Promise<string> {
  const file = `${net.root}/${profile}.login.json`;
  if (!existsSync(file)) await net.cli(profile, 'member', 'login-file', file);
  return file;
}

/** Fills in the login form that the page shows. */
export async function submitLogin(page: Page, file: string, passphrase: string) {
  await page.locator('input[type=file]').setInputFiles(file);
  await page.locator('input[type=password]').fill(passphrase);
  await page.keyboard.press('Enter');
}

/** Signs in as a user does: signIn('insurer-a-adjuster', '#/todo'). */
export async function signIn(profile: string, address = '', given?: Page): Promise<Page> {
  const [page, file] = await Promise.all([given ?? newPage(), loginFile(profile)]);
  await page.goto(`${net.url(profile)}/${address}`);
  await submitLogin(page, file, net.passphrase(profile));
  await page.locator('nav.tasks').waitFor();
  return page;
}

/** Presses a button that saves a file. Returns the file's path. */
export async function saveBy(page: Page, button: string): Promise<string> {
  const [saved] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  return saved.path();
}

export async function search(page: Page, text: string) {
  await page.getByRole('searchbox').fill(text);
  await page.keyboard.press('Enter');
}

export const see = (page: Page, text: string | RegExp) => page.getByText(text).filter({ visible: true }).first().waitFor();
export const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).click();
