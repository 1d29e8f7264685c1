import { type ComponentChildren, options, render } from 'preact';
import { Store, session } from '../core';
import { common } from './words';

/** While it is true, lists have all loaded rows in the document. */
export const printing = new Store(false);

/** Prints this instead of the page. Each element of class `sheet` begins a new sheet of paper. */
export function printOnly(content: ComponentChildren) {
  endPrinting();
  render(content, document.body.appendChild(Object.assign(document.createElement('div'), { id: 'printout' })));
  document.body.classList.add('has-printout');
  print();
}

function beginPrinting() {
  // The browser lays out the paper before a deferred rendering would run.
  const deferred = options.debounceRendering;
  options.debounceRendering = (renderNow) => renderNow();
  printing.set(true);
  options.debounceRendering = deferred;
}

function endPrinting() {
  const printout = document.getElementById('printout');
  if (printout) render(null, printout);
  printout?.remove();
  document.body.classList.remove('has-printout');
  printing.set(false);
}

export function watchPrinting() {
  addEventListener('beforeprint', beginPrinting);
  addEventListener('afterprint', endPrinting);
  session.subscribe(endPrinting);
}

export const PrintButton = () => (
  <button type="button" class="button" onClick={() => print()}>
    {common.print}
  </button>
);
