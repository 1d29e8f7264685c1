// J and K move through the elements with `data-row`, and / goes to the search field. They only move the focus: opening a row
// can record an access.

function moveFocus(scope: ParentNode, step: number) {
  const rows = [...scope.querySelectorAll<HTMLElement>('[data-row]')].filter((row) => row.offsetParent);
  const focused = rows.findIndex((row) => row.contains(document.activeElement));
  const from = focused >= 0 ? focused : rows.findIndex((row) => row.hasAttribute('aria-current'));
  rows[Math.max(0, from + step)]?.focus();
}

export function onShortcut(event: KeyboardEvent) {
  const target = event.target as HTMLElement;
  if (event.ctrlKey || event.metaKey || event.altKey || event.isComposing) return;
  if (target.matches('input:not([type=checkbox], [type=radio]), textarea, select')) {
    if (event.key === 'Escape' && target.matches('[type=search]:placeholder-shown')) target.blur();
    return;
  }
  const scope = target.closest('dialog') ?? document;
  const key = event.key.toLowerCase();
  if (key === 'j' || key === 'k') moveFocus(scope, key === 'j' ? 1 : -1);
  else if (key === '/') scope.querySelector<HTMLElement>('input[type=search]')?.focus();
  else return;
  event.preventDefault();
}
