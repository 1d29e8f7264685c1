// Functions that run in the browser. Each is sent there as text, so it can use nothing outside itself.

declare global {
  interface Window {
    clickTargets: WeakSet<EventTarget>;
    reportEnglish: (within: Node) => void;
    axe: typeof import('axe-core');
  }
}

export function noteClickListeners() {
  window.clickTargets = new WeakSet();
  const add = Element.prototype.addEventListener;
  Element.prototype.addEventListener = function (this: Element, ...values: Parameters<typeof add>) {
    if (/^(click|dblclick|mousedown|pointerdown)$/.test(values[0])) window.clickTargets.add(this);
    add.apply(this, values);
  };
}

/** Warns of each English sentence that enters the page while it is Chinese, also in a folded part or a tooltip. */
export function watchChinese(isEnglish: (text: string) => boolean, mark: string) {
  const EXCEPTED = 'script, style, noscript, textarea, code, [translate=no]';
  const attributeFilter = ['title', 'placeholder', 'aria-label', 'alt'];
  const isChinese = () => document.querySelector('.switch [lang=zh]')?.getAttribute('aria-pressed') === 'true';
  const examine = (node: Node) => {
    const element = node instanceof Element ? node : node.parentElement;
    const texts =
      node instanceof Element ? attributeFilter.map((name) => node.getAttribute(name)) : [node instanceof Text && node.data];
    for (const text of texts) {
      if (text && node.isConnected && isEnglish(text) && !element?.closest(EXCEPTED)) console.warn(mark + text.slice(0, 200));
    }
  };
  window.reportEnglish = (within) => {
    examine(within);
    for (const child of within.childNodes) window.reportEnglish(child);
  };
  new MutationObserver((changes) => {
    if (!isChinese()) return;
    for (const { type, target, addedNodes } of changes) {
      if (type !== 'childList') examine(target);
      for (const node of addedNodes) window.reportEnglish(node);
    }
  }).observe(document, { subtree: true, childList: true, characterData: true, attributeFilter });
}

export function unreachableControls(): string[] {
  const takesTab = (element: Element | null) =>
    element?.checkVisibility() && (element as HTMLElement).tabIndex >= 0 && !element.matches('a:not([href])');
  const isControl = (element: Element) =>
    window.clickTargets.has(element) || element.matches('a, button, input, select, textarea, summary, label');
  const isReached = (element: Element) =>
    element instanceof HTMLLabelElement ? takesTab(element.control) : [element, ...element.querySelectorAll('*')].some(takesTab);
  return [...document.body.querySelectorAll('*')]
    .filter((element) => isControl(element) && element.checkVisibility() && !isReached(element))
    .map((element) => `the keyboard cannot reach ${element.outerHTML.slice(0, 100)}`);
}

/** Text that leaves one of its boxes. A box that scrolls sideways or ends in an ellipsis does so on purpose. */
export function overflowingTexts(): string[] {
  const SLACK_PX = 2;
  const leavesBox = (text: DOMRect, box: Element | null): boolean => {
    if (!box) return false;
    const style = getComputedStyle(box);
    if (style.textOverflow === 'ellipsis' || (style.overflowX === 'auto' && !box.matches('dialog, .scrolls'))) return false;
    const { left, right, bottom } = box.getBoundingClientRect();
    const isCut = style.overflowY === 'hidden' && text.top < bottom && text.bottom > bottom + text.height / 3;
    // The labels of a chart stand in the padding of the box around it, and are compared with that box.
    const isPlot = box instanceof SVGElement && style.overflow === 'visible';
    const isBox = !isPlot && style.display !== 'inline' && style.display !== 'contents';
    if (isBox && (isCut || text.left < left - SLACK_PX || text.right > right + SLACK_PX)) return true;
    return leavesBox(text, /absolute|fixed/.test(style.position) ? document.documentElement : box.parentElement);
  };
  const found = document.documentElement.scrollWidth > innerWidth ? ['the page is wider than the window'] : [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (walker.nextNode() && found.length < 5) {
    const { parentElement: parent, textContent } = walker.currentNode;
    if (!textContent?.trim() || !parent?.checkVisibility() || parent.closest('.unseen')) continue;
    range.selectNode(walker.currentNode);
    const text = range.getBoundingClientRect();
    if (text.width && leavesBox(text, parent)) found.push(`text overflows: ${textContent.slice(0, 60)}`);
  }
  return found;
}

export async function accessibilityFaults(): Promise<string[]> {
  const runOnly = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa'];
  const { violations } = await window.axe.run({
    runOnly,
    resultTypes: ['violations'],
    preload: false,
    iframes: false,
    selectors: false,
  });
  return violations.map(({ id, nodes }) => `axe ${id}: ${nodes[0]?.html.slice(0, 120)} ${nodes[0]?.failureSummary}`);
}

/** Works also behind a dialog. */
export async function switchLanguage(language: string) {
  const button = document.querySelector<HTMLElement>(`.switch [lang^=${language}]`);
  if (!button) throw new Error('the page has no LanguageSwitch');
  button.click();
  await new Promise(requestAnimationFrame);
}
