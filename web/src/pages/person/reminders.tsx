import { day, type GetAnswer, type Load, link, wordFor } from '../../core';
import { Empty, Loaded } from '../../ui';
import { PortalLink } from './portal';
import { reminderWords, words } from './words';

export function Reminders({ of }: { of: Load<GetAnswer<'/v1/my/reminders'>> }) {
  return (
    <>
      <h1>{words.aboutReminders}</h1>
      <Loaded of={of}>
        {({ reminders }) =>
          reminders.length === 0 ? (
            <Empty>{words.noReminders}</Empty>
          ) : (
            <ul class="my-list">
              {reminders.map(({ what, institution_name, due_ms, claim, consent }) => (
                <li>
                  <div class="my-line">
                    <b>{wordFor(reminderWords, what)}</b>
                    {what === 'cover_ends' && <PortalLink class="small" />}
                    {(claim || consent) && (
                      <a data-row class="button small" href={link(claim ? `my/claims/${claim}` : 'my/consents')}>
                        {words.show}
                      </a>
                    )}
                  </div>
                  <p>{institution_name}</p>
                  {what !== 'letter_waits' && (
                    <p class="soft small">{what === 'paid' ? day(due_ms) : words.until(day(due_ms - 1))}</p>
                  )}
                </li>
              ))}
            </ul>
          )
        }
      </Loaded>
    </>
  );
}
