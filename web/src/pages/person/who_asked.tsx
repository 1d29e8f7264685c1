// Who looked the person up without opening a record.

import { dayTime, defineWords, type GetAnswer, wordFor } from '../../core';
import { topicWords } from '../audit/topic_words';

const words = defineWords({
  title: (n: number) => [`谁查询过您的信息（${n} 次）`, `Who asked about me (${n})`],
  onlyAtBureau: [
    '如需了解谁查询过您的信息（未调阅病历），请到医保局查询。',
    'The bureau can also tell you who only asked about you.',
  ],
});

export const WhoAsked = ({ rows }: { rows: GetAnswer<'/v1/my/accesses'>['questions'] }) =>
  !rows ? (
    <p class="soft small">{words.onlyAtBureau}</p>
  ) : rows.length === 0 ? null : (
    <details>
      <summary>{words.title(rows.length)}</summary>
      {[...rows].reverse().map((row, place) => (
        <p key={place} class="soft small">
          {dayTime(row.time_ms)} · {row.institution_name} · {wordFor(topicWords, row.topic)}
        </p>
      ))}
    </details>
  );
