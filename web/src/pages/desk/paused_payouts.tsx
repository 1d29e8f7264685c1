import { api, type Client, defineWords, hasRole, useLoad, useWrite } from '../../core';
import { Panel, WriteButton, WriteState } from '../../ui';

const words = defineWords({
  title: ['赔付已暂停', 'Payouts are paused'],
  advice: [
    '节点从备份恢复或修复后，缺少此后录入的信息。请先补录收款人、身故登记和人工审核标记，再恢复赔付。',
    'After a restore or a repair, the node lacks what staff entered since the backup. First enter payees, deaths and marks for manual review again.',
  ],
  resume: ['已补录，恢复赔付', 'All is entered; resume payouts'],
  resumeAnyway: ['不等待上述机构，仍然恢复赔付', 'Resume without these warnings'],
  resumed: ['赔付已恢复。', 'Payouts go on.'],
});

export function PausedPayouts() {
  const status = useLoad(() => api.get('/v1/status'), []);
  const write = useWrite();
  const lacksWarnings = write.error?.message.includes('--anyway') ?? false;
  const resume = (anyway: boolean) => async (client: Client) => {
    await client.post('/v1/payments/resume', { body: { anyway } });
  };
  if (!status.data?.warnings.some((text) => text.startsWith('payouts are paused'))) return null;
  return (
    <Panel title={words.title} padded>
      <p>{words.advice}</p>
      {hasRole('claims_adjuster') && write.state !== 'done' && (
        <div>
          <WriteButton write={write} onClick={() => write.run(resume(false))}>
            {words.resume}
          </WriteButton>{' '}
          {lacksWarnings && (
            <WriteButton write={write} onClick={() => write.run(resume(true))}>
              {words.resumeAnyway}
            </WriteButton>
          )}
        </div>
      )}
      <WriteState write={write} done={words.resumed} />
    </Panel>
  );
}
