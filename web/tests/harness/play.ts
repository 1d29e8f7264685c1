// Plays the stories that were imported before this file.

import { browser, findings, net, stories, takePicture, waitFor } from '.';
import { losses } from './lost_answers';

async function describeFailure(name: string, error: unknown) {
  findings.add(error instanceof Error ? (error.stack ?? error.message) : String(error));
  for (const [index, page] of browser
    .contexts()
    .flatMap((context) => context.pages())
    .entries()) {
    const alerts = await page.getByRole('alert').allInnerTexts();
    findings.add(
      `${page.url()} ${alerts.join(' ')}\n  ${await takePicture(page, `failed-${name.replace(/\W+/g, '-')}-${index}`)}`,
    );
  }
}

const wanted = new RegExp(process.env.BAOLIAN_STORY ?? '');
const selected = stories.filter(({ name }) => wanted.test(name));
let failures = 0;
for (const { name, play, losesAnswers } of selected) {
  await net.startStopped();
  findings.clear();
  losses.areOn = losesAnswers ?? 'BAOLIAN_LOSSY' in process.env;
  losses.kinds.clear();
  const startMs = Date.now();
  // The feed can show a write before its answer arrives.
  await play()
    .then(() => waitFor('an answer is lost', async () => !losesAnswers || losses.kinds.size > 0))
    .catch((error) => describeFailure(name, error));
  console.log(`${findings.size ? 'FAILED' : 'ok'} ${((Date.now() - startMs) / 1000).toFixed(1)} s: ${name}`);
  if (losses.kinds.size) console.log(`  lost answers: ${[...losses.kinds].join(' ')}`);
  for (const finding of findings) console.log(`  ${finding}`);
  if (findings.size) failures += 1;
  for (const context of browser.contexts()) await context.close();
}
await browser.close();
console.log(`${selected.length} stories, ${failures} failed`);
// A selection by name may leave one of the networks without a story.
const isSelection = 'BAOLIAN_STORY' in process.env;
process.exit(failures || (selected.length === 0 && !isSelection) ? 1 : 0);
