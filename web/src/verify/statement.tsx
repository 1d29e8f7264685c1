// What an authority signed about all evidence of a person.
import type { Stated } from './judge';
import { printable } from './report';
import type { Language, Texts } from './verifier.mjs';
import { words } from './words';

const texts = {
  signed: (name: string) => ({
    zh: `以下内容由${name}签名声明，签名后未被删改。各份清单另由链证明。`,
    en: `${name} signed the following, and nothing was removed or changed since. The chain proves the lists below it.`,
  }),
  person: (number: string) => ({ zh: `证件号码：${number}`, en: `The person with the number ${number}` }),
  unnamed: { zh: '本文件未写明此人身份。', en: 'This file does not name the person.' },
  visits: (n: number) => ({
    zh: `链上就诊 ${n} 次，每次的清单均在本文件中。`,
    en: `Visits on the chain: ${n}. This file has the lists of each.`,
  }),
  rows: { zh: '各机构自述的记录', en: 'Stated by the institutions' },
  gaps: { zh: '以下内容未列入', en: 'Not included' },
};

export function Statement({ name, stated, language }: { name: string; stated: Stated; language: Language }) {
  const { statement, person } = stated.file;
  const section = (title: Texts, lines: Texts[], tone = '') =>
    lines.length > 0 && (
      <section class="proof-more">
        <h2 class={tone}>{printable(title[language])}</h2>
        <ul class="proof-limits">
          {lines.map((line, place) => (
            <li key={place}>{printable(line[language])}</li>
          ))}
        </ul>
      </section>
    );
  return (
    <article class="panel" data-verdict="holds" data-file={name}>
      <header class="proof-result">
        <svg viewBox="0 0 24 24" class="ok" aria-hidden="true">
          <circle cx="12" cy="12" r="12" />
          <path d="m6.8 12.4 3.5 3.5 7-7.4" />
        </svg>
        <div>
          <h1 class="ok">{words.verified[language]}</h1>
          <p>{printable(texts.signed(stated.authority)[language])}</p>
        </div>
      </header>
      {section(person ? texts.person(person.number) : texts.unnamed, [texts.visits(statement.visits), ...statement.summary])}
      {section(texts.gaps, statement.gaps, 'warn')}
      {section(texts.rows, statement.rows)}
    </article>
  );
}
