import { useState } from 'preact/hooks';
import { api, count, go, type PageProps, today, useLoad, useWrite, wordFor } from '../../core';
import { Empty, Head, Loaded, Panel, Select, Table, WriteButton, WriteState } from '../../ui';
import { allProducts, type Choice, choicesOf, keyOf, mayWrite, nameOf, optionOf } from './data';
import { EnrolForm } from './enrol_form';
import { consentAdvice, consentWords, enrolWords as words } from './enrol_words';
import { SendPastCover } from './past_cover';
import { words as termWords } from './words';

type Day = { day: string; enrolled: number; confirmed: number };
type Counts = Awaited<ReturnType<typeof countEnrolment>>;

async function countEnrolment(id: string) {
  const { days, open } = await api.get('/v1/products/{id}/enrolment', { path: { id } });
  return {
    days: days.toReversed() as Day[],
    open: open.map((row): [string, number] => [row.reason, row.count]).sort((a, b) => b[1] - a[1]),
  };
}

function Totals({ days, open }: Counts) {
  const enrolled = days.reduce((sum, row) => sum + row.enrolled, 0);
  const without = open.reduce((sum, [, n]) => sum + n, 0);
  const figure = (title: string, n: number, tone = '') => (
    <div>
      <p class="small soft">{title}</p>
      <p class={`figure ${tone}`}>{count(n)}</p>
    </div>
  );
  return (
    <div class="panel totals">
      {figure(words.allPolicies, enrolled)}
      {figure(words.today, days.find((row) => row.day === today())?.enrolled ?? 0)}
      {figure(words.withEffect, enrolled - without)}
      {figure(words.withoutEffect, without, without ? 'warn' : '')}
    </div>
  );
}

function OpenConsents({ open, reload }: Pick<Counts, 'open'> & { reload: () => void }) {
  const [confirmed, setConfirmed] = useState(0);
  const write = useWrite();
  const askAgain = () =>
    write.run(async (client) => {
      setConfirmed(0);
      let after: string | undefined;
      do {
        const page = await client.post('/v1/policies/confirm', { body: { after } });
        setConfirmed((before) => before + page.confirmed);
        after = page.next ?? undefined;
      } while (after);
      reload();
    });
  return (
    <Panel
      title={words.openConsents}
      aside={
        mayWrite() &&
        open.length > 0 && (
          <WriteButton write={write} class="small" onClick={askAgain}>
            {words.askAgain}
          </WriteButton>
        )
      }
    >
      <WriteState write={write} done={write.wasOpen ? words.askedAgain : words.confirmedNow(confirmed)} />
      <Table
        rows={open}
        rowKey={([reason]) => reason}
        empty={words.noOpenConsents}
        columns={[
          { title: words.reason, cell: ([reason]) => wordFor(consentWords, reason) },
          { title: words.allPolicies, class: 'num', cell: ([, n]) => count(n) },
          { title: words.whatToDo, class: 'soft', cell: ([reason]) => consentAdvice(reason) },
        ]}
      />
    </Panel>
  );
}

function Days({ days }: Pick<Counts, 'days'>) {
  const most = Math.max(...days.map((row) => row.enrolled));
  const bar = ({ enrolled, confirmed }: Day) => (
    <div class="share" style={{ width: `${(100 * enrolled) / most}%` }}>
      <i style={{ width: `${(100 * confirmed) / enrolled}%` }} />
    </div>
  );
  return (
    <Panel title={words.byDay}>
      <Table
        rows={days}
        rowKey={(row) => row.day}
        empty={words.nobody}
        columns={[
          { title: words.day, class: 'nowrap', cell: (row) => row.day },
          { title: words.enrolled, class: 'num', cell: (row) => count(row.enrolled) },
          { title: words.confirmed, class: 'num', cell: (row) => count(row.confirmed) },
          { title: '', class: 'day-bar', cell: bar },
        ]}
      />
    </Panel>
  );
}

function OfProduct({ chosen, choices }: { chosen: Choice; choices: Choice[] }) {
  const counts = useLoad(() => countEnrolment(chosen.product), [chosen.product]);
  return (
    <div class="sides">
      <div class="stack">
        <Panel title={mayWrite() && termWords.enrolPerson} padded>
          <Select
            label={termWords.product}
            value={keyOf(chosen)}
            onChange={(key) => go(`enrolment/${key}`)}
            options={choices.map(optionOf)}
          />
          {mayWrite() && <EnrolForm key={keyOf(chosen)} {...chosen} onEnrolled={counts.reload} />}
        </Panel>
        {mayWrite() && <SendPastCover onEnrolled={counts.reload} />}
      </div>
      <div class="stack">
        <Loaded of={counts}>
          {(all) => (
            <>
              <Totals {...all} />
              <OpenConsents open={all.open} reload={counts.reload} />
              <Days days={all.days} />
            </>
          )}
        </Loaded>
      </div>
    </div>
  );
}

export function Enrolment({ route }: PageProps) {
  const products = useLoad(allProducts, []);
  const choices = choicesOf(products.data);
  const chosen = choices.find((one) => keyOf(one) === route.parts.join('/')) ?? choices[0];
  return (
    <div class="products stack">
      <Head title={words.enrolment} note={chosen && nameOf(chosen.version.name)} />
      <Loaded of={products}>
        {() =>
          chosen ? (
            <OfProduct chosen={chosen} choices={choices} />
          ) : (
            <Panel>
              <Empty>{words.noProduct}</Empty>
            </Panel>
          )
        }
      </Loaded>
    </div>
  );
}
