// What the console loads when an auditor checks something. With libsodium it is too large for the first page.
import { render } from 'preact';
import { language as languageOfLibrary } from '../core/language';
import { givenFile } from './files';
import type { Language } from './verifier.mjs';
import { Verify } from './verify';

export { zipSync } from 'fflate';
export { compare } from './checkpoint';
export { readGiven, TooLarge } from './files';

/** Returns the function that removes the reports. */
export function showReports(element: Element, language: Language, files: Record<string, Uint8Array>, genesis: Uint8Array) {
  // This bundle has its own copy of the setting.
  languageOfLibrary.set(language);
  const evidence = Object.entries(files).map(([name, bytes]) => givenFile(name, bytes));
  render(<Verify language={language} initial={{ evidence, genesis: givenFile('genesis.json', genesis) }} />, element);
  return () => render(null, element);
}
