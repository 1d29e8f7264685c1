import { Fragment } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { count, countsChanged, GROUPS, hasRole, isKind, link, type Page, session, useLoad, useReloadOn } from '../core';
import * as areas from '../pages';
import { hasDesk } from '../pages/desk/cases';
import { groupWords, words } from './words';

export const allPages = [...new Set([areas.cityPages, areas.todoPages, ...Object.values<Page[]>(areas)].flat())];
export const isForMember = ({ roles, kinds, isOffered }: Page) =>
  (!roles || hasRole(...roles)) && (!kinds || isKind(...kinds)) && (isOffered?.() ?? true);
export const pageAt = (path: string) => allPages.find((page) => page.path === path && isForMember(page));
const pagesOf = (group: Page['group']) => allPages.filter((page) => page.group === group && page === pageAt(page.path));
const isClerk = () => isKind('hospital', 'pharmacy') && session.value?.roles.every((role) => role === 'data_officer');
const dailyPages = () => (isClerk() ? pagesOf('work').filter((page) => page.isDaily) : []);

/** Only at the claims desk does the day begin with the tasks. */
const ownPages = () => [...dailyPages(), ...GROUPS.flatMap(pagesOf)].filter((page) => page.path !== 'todo' || hasDesk());

/** The first entry of the menu. A demonstration begins with the city's dashboard, or else with the network. */
export const firstPage = (isDemonstration: boolean) =>
  areas.cityPages.find(isForMember) ?? (isDemonstration ? pagesOf('network') : ownPages())[0];

function Count({ ask }: { ask: () => Promise<number | string> }) {
  const { data, reload } = useLoad(ask, []);
  useReloadOn(['stay.', 'claim.', 'letter.', 'deadline.', 'proposal.', 'account.'], reload);
  useEffect(() => countsChanged.subscribe(reload), []);
  return <span class="count">{typeof data === 'number' ? count(data) : data}</span>;
}

export function Menu({ current }: { current?: Page }) {
  const menu = useRef<HTMLElement>(null);
  const daily = dailyPages();
  const [chosen, choose] = useState<boolean>();
  const showsAll = daily.length === 0 || (chosen ?? Boolean(current?.group && !current.isDaily));
  // On a phone the menu scrolls sideways. Turning the phone, the language and the counts all move its entries.
  useEffect(() => {
    const nav = menu.current;
    const entry = nav?.querySelector<HTMLElement>('[aria-current]');
    if (!nav || !entry) return;
    const observer = new ResizeObserver(() => {
      const room = nav.clientWidth - entry.offsetWidth;
      nav.scrollLeft = entry.offsetLeft <= room ? 0 : entry.offsetLeft - room / 2;
    });
    for (const part of [nav, ...nav.children]) observer.observe(part);
    return () => observer.disconnect();
  }, [current]);
  const entryOf = (page: Page) => (
    <a key={page.path} href={link(page.path)} aria-current={page === current ? 'page' : undefined}>
      {page.title()}
      {page.count && <Count ask={page.count} />}
    </a>
  );
  return (
    <nav ref={menu} class="tasks" aria-label={words.menu}>
      {daily.map(entryOf)}
      {daily.length > 0 && (
        <button type="button" class="button plain small" aria-expanded={showsAll} onClick={() => choose(!showsAll)}>
          {showsAll ? words.less : words.more}
        </button>
      )}
      {showsAll &&
        GROUPS.filter((group) => group === 'evidence' || pagesOf(group).length).map((group) => (
          <Fragment key={group}>
            {group !== 'work' && <p>{groupWords[group]}</p>}
            {pagesOf(group)
              .filter((page) => !daily.includes(page))
              .map(entryOf)}
            {group === 'evidence' && (
              <a href="/verify" target="_blank" rel="noopener">
                {words.verify}
              </a>
            )}
          </Fragment>
        ))}
    </nav>
  );
}
