import { useState } from 'preact/hooks';
import {
  config,
  DAY_MS,
  day,
  dayTime,
  type GetAnswer,
  listed,
  now,
  PAGE_ROWS,
  shortDay,
  timeOfDay,
  today,
  useLoad,
  wordFor,
} from '../../core';
import { common, Dialog, Loaded, Notice, printOnly, Select } from '../../ui';
import { useCurrent } from './current';
import { my } from './own_key';
import { WhoAsked } from './who_asked';
import { basisWords, classWords, didWords, purposeWords, readerWords, words } from './words';

type Answer = GetAnswer<'/v1/my/accesses'>;
type Access = Answer['accesses'][number] & { revoked_ms?: number; kind?: string };

const RECENT_DAYS = 30;
const isRefused = ({ outcome }: Access) => outcome === 'denied';

/** Both kinds by time. Only a reported access has a `kind`. */
const withReported = ({ accesses, reported = [] }: Answer): Access[] =>
  accesses
    .concat(
      reported.map((row) => ({
        ...row,
        code: undefined,
        outcome: 'read',
        purpose: '',
        basis: '',
        class: '',
        repeated: row.count,
      })),
    )
    .sort((a, b) => a.time_ms - b.time_ms);

function sentence(access: Access): string {
  if (access.outcome === 'exported') return words.sentAway;
  if (access.letter_for_name && !isRefused(access)) return words.openedLetter(access.letter_for_name);
  const role = access.read_by === 'program' ? 'program' : (access.roles.find((one) => one in readerWords) ?? 'staff');
  if (access.kind) return words.inOwnSystem(wordFor(readerWords, role), wordFor(didWords, access.kind));
  const say = isRefused(access) || access.outcome === 'granted' ? words.askedFor : words.didRead;
  return say(wordFor(readerWords, role), wordFor(classWords, access.class), wordFor(purposeWords, access.purpose));
}

const revokedLately = (ms: number) => (day(ms) === today() ? words.youRevokedToday : words.youRevokedOn(shortDay(ms)));

/** Paper needs the whole date. */
function reason(access: Access, revoked = (ms: number) => words.youRevokedOn(day(ms))): string {
  if (access.kind) return words.onlyReported;
  if (!isRefused(access)) return wordFor(basisWords, access.basis);
  if (access.revoked_ms) return revoked(access.revoked_ms);
  return access.code === 'consent_revoked' ? words.youRevoked : words.noBasis;
}

function Entry({ access }: { access: Access }) {
  const isEmergency = access.basis === 'break_glass';
  const allowed = access.kind ? words.reported : access.outcome === 'granted' ? words.allowed : words.read;
  return (
    <li>
      <div class="my-line">
        <b>{access.reader_name}</b>
        <span class={`strong ${isRefused(access) || isEmergency ? 'bad' : access.kind ? 'soft' : 'ok'}`}>
          {isRefused(access) ? words.refused : isEmergency ? words.emergency : allowed}
        </span>
      </div>
      <p>{sentence(access)}</p>
      <p class="my-line soft small">
        <span>
          {reason(access, revokedLately)}
          {access.repeated > 1 && ` · ${words.times(access.repeated)}`}
        </span>
        <time>{timeOfDay(access.time_ms).slice(0, 5)}</time>
      </p>
    </li>
  );
}

function ErasureEntry({ erasure }: { erasure: Answer['erasures'][number] }) {
  const say = { erased: words.didErase, destroyed: words.didDestroy, kept: words.mustKeep }[erasure.step];
  return (
    <li>
      <div class="my-line">
        <b>{erasure.institution_name}</b>
        <span class="strong soft">{words[erasure.step]}</span>
      </div>
      <p>{say(wordFor(classWords, erasure.class), erasure.kept_until ?? '')}</p>
      <p class="my-line soft small">
        <span />
        <time>{timeOfDay(erasure.time_ms).slice(0, 5)}</time>
      </p>
    </li>
  );
}

function Objection({ accesses, person, onClose }: { accesses: Access[]; person: string; onClose: () => void }) {
  // New accesses must not move the selection.
  const [choices] = useState(accesses);
  const [index, setIndex] = useState('0');
  const access = choices[Number(index)] as Access;
  const entry = (
    <div class="stack">
      <p>
        <b>
          {access.reader_name} · {dayTime(access.time_ms)}
        </b>
        <br />
        {sentence(access)}
        <br />
        {reason(access)}
      </p>
      <p>{words.whoAnswers(access.reader_name)}</p>
      <p class="soft small">
        {person} · {access.height ? words.place(config.chain_name, access.height, access.leaf) : words.inStaffLog}
      </p>
    </div>
  );
  return (
    <Dialog title={words.disagree} onClose={onClose}>
      <Select
        label={words.whichAccess}
        value={index}
        onChange={setIndex}
        options={choices.map((one, at) => [String(at), `${dayTime(one.time_ms).slice(5)} ${one.reader_name}`])}
      />
      {entry}
      <button type="button" class="button main" onClick={() => printOnly(entry)}>
        {words.printEntry}
      </button>
    </Dialog>
  );
}

/** A refusal names no consent. Its date is that of the institution's last revocation before it. */
function useRevocationDates(accesses: Access[]): Access[] {
  const isRevoked = ({ code }: Access) => code === 'consent_revoked';
  const refusals = accesses.filter(isRevoked).length;
  const consents = useLoad(refusals ? () => my.get('/v1/my/consents') : null, [refusals]).data?.consents ?? [];
  const before = ({ reader_name, time_ms }: Access) =>
    consents.map(({ grantee_name, revoked_ms = 0 }) => (grantee_name === reader_name && revoked_ms <= time_ms ? revoked_ms : 0));
  return accesses.map((one) => (isRevoked(one) ? { ...one, revoked_ms: Math.max(0, ...before(one)) } : one));
}

function List({ answer, person }: { answer: Answer; person: string }) {
  const [limit, setLimit] = useState(PAGE_ROWS);
  const [disagrees, setDisagrees] = useState(false);
  const all = withReported(answer);
  const shown = useRevocationDates(all.slice(-limit).reverse());
  const rows = [...[...answer.erasures].reverse(), ...shown].sort((a, b) => b.time_ms - a.time_ms).slice(0, limit);
  const recent = all.filter(({ time_ms }) => time_ms > now() - RECENT_DAYS * DAY_MS);
  const institutions = (refused: boolean) =>
    new Set(recent.filter((one) => isRefused(one) === refused).map((one) => one.reader_name)).size;
  const elsewhere = [...new Set(answer.left_out.map((one) => one.institution_name ?? ''))].filter(Boolean);
  const withheld = answer.left_out.filter(({ what }) => what === 'corrected_stays').map((one) => one.institution_name ?? '');
  const hasGaps =
    Boolean(answer.missing || answer.unreadable || answer.more_from_ms || answer.reported_more_from_ms) ||
    answer.left_out.some((one) => !one.institution_name);
  return (
    <>
      <div>
        <h1>
          {institutions(false) === 0 && (hasGaps || withheld.length > 0)
            ? words.noneListed(RECENT_DAYS)
            : words.summary(RECENT_DAYS, institutions(false), institutions(true))}
        </h1>
        <p class="soft">
          {hasGaps || elsewhere.length || answer.systems?.length || answer.hospitals_without_log
            ? words.unchangeable
            : words.complete}
        </p>
      </div>
      {withheld.length > 0 && <Notice tone="warn">{words.withheld(listed(withheld))}</Notice>}
      {hasGaps && <Notice tone="warn">{words.incomplete}</Notice>}
      {[...new Set(rows.map(({ time_ms }) => day(time_ms)))].map((date) => (
        <section key={date}>
          <h2 class="my-day">{date === today() ? words.today : date}</h2>
          <ul class="my-list">
            {rows
              .filter(({ time_ms }) => day(time_ms) === date)
              .map((row) => ('step' in row ? <ErasureEntry erasure={row} /> : <Entry access={row} />))}
          </ul>
        </section>
      ))}
      {all.length + answer.erasures.length > limit && (
        <button type="button" class="button" onClick={() => setLimit(limit + PAGE_ROWS)}>
          {common.more}
        </button>
      )}
      <WhoAsked rows={answer.questions} />
      {answer.keys.length > 0 && (
        <section class="soft small">
          <h2 class="my-day">{words.phonesAndKeys}</h2>
          {answer.keys.map((one) => (
            <p key={`${one.time_ms} ${one.audience_name}`}>
              {dayTime(one.time_ms)} {(one.key ? words.keyRegistered : words.keyRemoved)(one.institution_name)}
            </p>
          ))}
          <p>{words.notYourKey}</p>
        </section>
      )}
      {answer.reported_listed ? <p class="soft small">{words.inSearches(answer.reported_listed)}</p> : null}
      {answer.hospitals_without_log ? <p class="soft small">{words.withoutLog(answer.hospitals_without_log)}</p> : null}
      {elsewhere.length > 0 && <p class="soft small">{words.askElsewhere(listed(elsewhere))}</p>}
      {shown.length > 0 && (
        <button type="button" class="button" onClick={() => setDisagrees(true)}>
          {words.disagree}
        </button>
      )}
      {disagrees && <Objection accesses={shown} person={person} onClose={() => setDisagrees(false)} />}
    </>
  );
}

async function allAccesses(from_ms = 0): Promise<Answer> {
  const page = await my.get('/v1/my/accesses', { query: { from_ms } });
  if (!page.more_from_ms || page.more_from_ms === from_ms) return page;
  const rest = await allAccesses(page.more_from_ms);
  return {
    ...page,
    accesses: page.accesses.concat(rest.accesses),
    erasures: page.erasures.concat(rest.erasures),
    unreadable: page.unreadable + rest.unreadable,
    more_from_ms: rest.more_from_ms,
  };
}

export function Accesses({ revision, person }: { revision: number; person: string }) {
  return <Loaded of={useCurrent(allAccesses, revision)}>{(answer) => <List answer={answer} person={person} />}</Loaded>;
}
