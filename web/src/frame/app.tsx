import { useEffect, useErrorBoundary } from 'preact/hooks';
import {
  asProblem,
  config,
  language,
  loadConfig,
  lock,
  type Page,
  Problem,
  route,
  session,
  signIn,
  useIdleLock,
  useLoad,
  useStore,
  watchHealth,
} from '../core';
import { ErrorNote, Head, Loaded, watchPrinting } from '../ui';
import { HealthBar, TopBar } from './bars';
import { Login } from './login';
import { firstPage, Menu, pageAt } from './menu';
import { onShortcut } from './shortcuts';
import { words } from './words';

/** In a demonstration, ?as=NAME selects the member. With an unknown name the login appears. */
const demoName = new URLSearchParams(location.search).get('as');

async function start() {
  await loadConfig();
  const demo = config.demo?.logins.find(({ name }) => demoName === null || name === demoName);
  if (demo) await signIn(demo.login, demo.passphrase).catch((error) => lock(asProblem(error)));
  watchHealth();
  watchPrinting();
  addEventListener('keydown', onShortcut);
  return config;
}

/** A page that fails leaves the frame usable. */
function Content({ page }: { page: Page }) {
  const [error, retry] = useErrorBoundary();
  return error ? <ErrorNote error={asProblem(error)} retry={retry} /> : <page.component route={route.value} />;
}

/** A member who goes to a page without the frame is still locked in time. */
function UnseenLock() {
  useIdleLock(() => lock(new Problem('idle')));
  return null;
}

function Screen() {
  const member = useStore(session);
  const { page: path } = useStore(route);
  const page = path ? pageAt(path) : firstPage(Boolean(config.demo) && !demoName);
  const title = member || page?.layout === 'alone' ? (page?.title() ?? words.noPage) : words.signIn;
  useEffect(() => {
    document.title = `${title} · 保链`;
  }, [title]);
  if (page?.layout === 'alone')
    return (
      <>
        {member && <UnseenLock />}
        <Content key={page.path} page={page} />
      </>
    );
  return (
    <>
      <TopBar page={page} />
      {member ? (
        <div class="shell">
          <Menu current={page} />
          <main class={`page ${page?.layout ?? ''}`} tabIndex={-1}>
            {page ? <Content key={page.path} page={page} /> : <Head title={words.noPage} note={words.noPageAdvice} />}
          </main>
        </div>
      ) : (
        <Login />
      )}
    </>
  );
}

export function App() {
  useStore(language);
  return (
    <Loaded of={useLoad(start, [])}>
      {() => (
        <>
          <HealthBar />
          <Screen />
        </>
      )}
    </Loaded>
  );
}
