// What the page says about one file.
import { useEffect, useMemo, useState } from 'preact/hooks';
import { briefSummary, exceptionsOf } from './brief';
import type { Judgement, Verified } from './judge';
import { reasonTexts } from './reasons';
import { Rows, type Steps, stepsOf } from './rows';
import { type Genesis, homesOfSigners, type Language, quorum, type Texts } from './verifier.mjs';
import { advice, briefLimits, words } from './words';

const ROWS_SHOWN = 50;
const COLUMNS = ['time', 'who', 'what', 'purpose', 'basis', 'outcome'] as const;
const ACCESS_COLUMNS = ['time', 'who', 'purpose', 'basis', 'record', 'outcome'] as const;
const REPLACING = 2;
const NO_INVOICE = 0xffff;
const ZONE = /[+-]\d\d:\d\d$/;
/** Numbers of limits that hold for every file or repeat the summary. The others are never folded away. */
const GENERAL_LIMITS = [60, 61, 62, 63, 64, 65, 66, 67, 68, 71, 75];

interface Props {
  result: Verified;
  language: Language;
  /** In the words of `baolian verify`, without any shortening. */
  isFull: boolean;
}

/** Control characters in a stated text could hide or reverse the words around them. */
export const printable = (text: string) => text.replace(/[^\P{Cc}\n]|[\p{Cf}\u2028\u2029]/gu, '?');

/** A line of the summary, "Period: from …", as its label and its text. */
function labelled(line = ''): [string, string] {
  const [, label = '', text = line] = /^(.*?)(?:: |：)(.*)$/s.exec(line) ?? [];
  return [label, printable(text.charAt(0).toUpperCase() + text.slice(1))];
}

/** A line may break between the groups of an id. */
const withGroupedIds = (text: string) =>
  text.split(/\b([0-9a-f]{64})\b/).map((part, at) => {
    if (at % 2 === 0) return part;
    return part.match(/.{8}/g)?.map((digits) => <span class="mono proof-digits">{digits}</span>);
  });

function money(minor: bigint, { currency, minor_digits: digits }: Genesis) {
  const unit = 10n ** BigInt(digits);
  const fraction = digits > 0 ? `.${`${minor % unit}`.padStart(digits, '0')}` : '';
  return `${currency} ${(minor / unit).toLocaleString('en')}${fraction}`;
}

function summaryOf({ result, language, isFull }: Props) {
  if (isFull) return result.summary.map((line) => line[language]);
  return briefSummary(result, stepsOf(result.state.facts).length, language);
}

function About(props: Props) {
  const { result, language } = props;
  const { genesis } = result.state;
  return (
    <dl class="proof-about">
      {summaryOf(props)
        .slice(1, 4)
        .map((line) => {
          const [label, text] = labelled(line);
          return (
            <div key={label}>
              <dt>{label}</dt>
              <dd>{withGroupedIds(text)}</dd>
            </div>
          );
        })}
      {result.opened.map(({ version, number, payable, billed, reasons, lines, hasTexts }) => (
        <div key={number}>
          <dt>{words.decision(number)[language]}</dt>
          <dd>
            <b>{words.paid(money(payable, genesis), money(billed, genesis))[language]}</b>
            {version === REPLACING && <p>{words.replaces[language]}</p>}
            {lines.map(({ liability, invoice, eligible, by_tiers, paid }, place) => (
              <p key={place}>
                {
                  words.calculation(
                    liability,
                    invoice === NO_INVOICE ? null : invoice + 1,
                    [eligible, by_tiers, paid].map((one) => money(one, genesis)),
                  )[language]
                }
              </p>
            ))}
            {reasons.map(({ code }) => (
              <p key={code}>{words.reason[language] + reasonTexts(code)[language]}</p>
            ))}
            {hasTexts && <p class="warn strong">{words.unprovedTexts[language]}</p>}
          </dd>
        </div>
      ))}
      {result.sealed.map((number) => (
        <div key={number}>
          <dt>{words.decision(number)[language]}</dt>
          <dd class="warn strong">{words.sealed[language]}</dd>
        </div>
      ))}
    </dl>
  );
}

function Entries({ result, language, isFull, steps }: Props & { steps: Steps[] }) {
  const teller = new Rows(result.state, language);
  const rows = steps.map((one) => (isFull ? teller.row(one) : teller.briefRow(one)));
  const areAccesses = rows.every((row) => row.record);
  const columns = (areAccesses ? ACCESS_COLUMNS : COLUMNS).filter((column) => rows.some((row) => row[column] !== '-'));
  const zone = !isFull && ZONE.exec(rows[0]?.time ?? '')?.[0];
  const titles = { ...words, ...(zone && { time: words.timeIn(zone) }), ...(areAccesses && { who: words.reader }) };
  return (
    <table class="proof-rows">
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column}>{titles[column][language]}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, place) => (
          <tr key={place}>
            {columns.map((column) => (
              <td
                key={column}
                data-column={column}
                class={row[column] === '-' ? 'optional' : column === 'outcome' ? `strong ${row.tone}` : ''}
              >
                {printable(column === 'time' && zone ? row.time.replace(ZONE, '') : row[column])}
                {column === 'who' && row.role && <span class="soft"> {row.role}</span>}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Worth({ result, language, isFull }: Props) {
  const { state, summary, limits, isResaved } = result;
  const exceptions = isFull ? [] : exceptionsOf(result);
  const { known, institutions } = homesOfSigners(state);
  const checks = [
    words.signatures(state.signers, state.record.validators.length, quorum(state.record)),
    words.homes(known, institutions),
    ...(state.evidence.question.log ? [words.noGap] : []),
    words.inChain,
    ...(isResaved ? [words.resaved] : []),
  ];
  const notProved = [
    ...summary.slice(4).map((one) => ({ ...one, [language]: labelled(one[language])[1] })),
    ...limits.filter((one) => !GENERAL_LIMITS.includes(one.text ?? 0)),
  ].flatMap((one): Texts[] => (!isFull && briefLimits[one.text ?? 0]) || [one]);
  return (
    <div class="proof-worth">
      <section>
        <h2>{words.checked[language]}</h2>
        <ul class="proof-checks">
          {checks.map((one) => (
            <li key={one.en}>{one[language]}</li>
          ))}
        </ul>
      </section>
      <section>
        <h2>{words.notProved[language]}</h2>
        <ul class="proof-limits">
          {notProved.map((one) => (
            <li key={one.en}>{one[language]}</li>
          ))}
        </ul>
      </section>
      {exceptions.length > 0 && (
        <section>
          <h2>{words.exceptions[language]}</h2>
          <ul class="proof-limits">
            {exceptions.map((one) => (
              <li key={one.en}>{one[language]}</li>
            ))}
          </ul>
        </section>
      )}
    </div>
  );
}

function Facts({ result, language, steps }: Props & { steps: Steps[] }) {
  const [isOpen, setOpen] = useState(false);
  const shown = new Set(steps.flat());
  const groups = result.state.facts.filter((group) => shown.has(group));
  const teller = new Rows(result.state, language);
  return (
    <details class="proof-more proof-facts" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{words.facts[language]}</summary>
      {isOpen &&
        groups.map((group, place) => (
          <ul key={place}>
            {teller.facts(group).map((line) => (
              <li key={line}>{printable(line)}</li>
            ))}
          </ul>
        ))}
    </details>
  );
}

function Proved({ name, isWhole, ...props }: Props & { name: string; isWhole: boolean }) {
  const { result, language } = props;
  const [showsAll, setShowsAll] = useState(false);
  const all = useMemo(() => stepsOf(result.state.facts), [result]);
  const steps = showsAll || isWhole ? all : all.slice(0, ROWS_SHOWN);
  return (
    <>
      <About {...props} />
      {steps.length > 0 && <Entries {...props} steps={steps} />}
      {steps.length < all.length && (
        <p class="proof-more">
          {words.more(all.length - steps.length)[language]}{' '}
          <button type="button" class="button small" onClick={() => setShowsAll(true)}>
            {words.showAll[language]}
          </button>
        </p>
      )}
      <Worth {...props} />
      {props.isFull && (
        <details class="proof-more" open>
          <summary>{words.allLimits[language]}</summary>
          <ul class="proof-limits">
            {result.limits.map((one) => (
              <li key={one.en}>{one[language]}</li>
            ))}
          </ul>
          {result.certificate.map((one) => (
            <p key={one.en}>{one[language]}</p>
          ))}
          <p>
            {printable(name)}, SHA-256 {result.hash}
          </p>
        </details>
      )}
      {props.isFull && steps.length > 0 && <Facts {...props} steps={steps} />}
    </>
  );
}

/** Paper gets the full wording, all rows and all limits. */
function usePrinted() {
  const [isPrinted, setPrinted] = useState(false);
  useEffect(() => {
    const unfold = () => setPrinted(true);
    addEventListener('beforeprint', unfold);
    return () => removeEventListener('beforeprint', unfold);
  }, []);
  const printAll = () => {
    // The browser's own event comes too late for a script that prints: the page would not be drawn again.
    dispatchEvent(new Event('beforeprint'));
    setTimeout(print);
  };
  return [isPrinted, printAll] as const;
}

export function Report({ name, result, language }: { name: string; result: Judgement; language: Language }) {
  const [isPrinted, printAll] = usePrinted();
  const [wantsFull, setWantsFull] = useState(false);
  const isFull = wantsFull || isPrinted;
  const holds = result.verdict === 'holds';
  return (
    <article class="panel" data-verdict={result.verdict} data-file={name}>
      <header class="proof-result">
        <svg viewBox="0 0 24 24" class={holds ? 'ok' : 'bad'} aria-hidden="true">
          <circle cx="12" cy="12" r="12" />
          <path d={holds ? 'm6.8 12.4 3.5 3.5 7-7.4' : 'm7.5 7.5 9 9m0-9-9 9'} />
        </svg>
        <div>
          <h1 class={holds ? 'ok' : 'bad'}>{(holds ? words.verified : words.notVerified)[language]}</h1>
          <p>{holds ? labelled(summaryOf({ result, language, isFull })[0])[1] : advice[result.verdict][language]}</p>
          <small class="soft proof-name">
            {words.evidence[language]} · {printable(name)}
          </small>
        </div>
        <button type="button" class="button" onClick={printAll}>
          {words.print[language]}
        </button>
        {holds && !isPrinted && (
          <button type="button" class="button proof-full" aria-pressed={isFull} onClick={() => setWantsFull(!isFull)}>
            {words.details[language]}
          </button>
        )}
      </header>
      {holds ? (
        <Proved name={name} result={result} language={language} isFull={isFull} isWhole={isPrinted} />
      ) : (
        <details class="proof-more">
          <summary>{words.failedCheck[language]}</summary>
          <p class="mono" lang="en" translate={false}>
            {printable(result.detail.slice(0, 300))}
          </p>
        </details>
      )}
    </article>
  );
}
