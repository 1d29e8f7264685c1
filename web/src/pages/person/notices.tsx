import { type GetAnswer, type Load, useWrite } from '../../core';
import { WriteButton, WriteState } from '../../ui';
import { words } from '../notices/words';
import { my } from './own_key';

/** They count as delivered only when the person says so. */
export function OwnNotices({ of }: { of: Load<GetAnswer<'/v1/my/notices'>> }) {
  const write = useWrite(my);
  const notices = of.data?.notices ?? [];
  if (notices.length === 0) return null;
  const confirm = () =>
    write.run((client) =>
      client.post('/v1/my/notices/confirm', { body: { notices: notices.map((one) => one.notice) } }).then(of.reload),
    );
  return (
    <>
      <ul class="my-list">
        {notices.map(({ notice, text }) => (
          <li key={notice}>
            <p translate={false}>{text}</p>
          </li>
        ))}
      </ul>
      <WriteButton write={write} onClick={confirm}>
        {words.haveRead}
      </WriteButton>
      <WriteState write={write} />
    </>
  );
}
