// The node writes a backup to its own backup folder. Nothing of it reaches the browser.

import { useEffect } from 'preact/hooks';
import { api, defineWords, hasRole, Problem, useLoad, useWrite } from '../../core';
import { ErrorNote, Notice, WriteButton, WriteState } from '../../ui';

const POLL_MS = 1000;

const words = defineWords({
  start: ['立即备份', 'Back up now'],
  running: ['正在备份，可以离开本页。', 'The backup is being written. You can leave this page.'],
  made: ['备份已完成。请另存一份到其他机器：', 'The backup is complete. Copy it to another machine:'],
  failed: ['备份未成功，节点日志载有原因。', "The backup failed. The node's log has the cause."],
  noFolder: ['如需在此备份，请在 node.toml 中设置 backup_folder。', 'To back up from this page, set backup_folder in node.toml.'],
});

export function BackupNow({ onMade }: { onMade: () => void }) {
  const run = useLoad(() => api.get('/v1/backups/run'), []);
  const write = useWrite();
  useEffect(() => {
    if (!run.data?.running) return;
    const timer = setInterval(run.reload, POLL_MS);
    return () => clearInterval(timer);
  }, [run.data?.running]);
  useEffect(() => {
    if (run.data?.made) onMade();
  }, [run.data?.made]);
  if (!run.data) return <ErrorNote error={run.error} retry={run.reload} />;
  const { folder, running, made, failure, failure_code } = run.data;
  const start = () => write.run((client) => client.post('/v1/backups/run').then(run.reload));
  return (
    <div class="padded stack">
      {!folder && <p class="soft small">{words.noFolder}</p>}
      {running && <Notice>{words.running}</Notice>}
      {made && (
        <Notice tone="ok">
          {words.made} <code style={{ overflowWrap: 'anywhere' }}>{made}</code>
        </Notice>
      )}
      {failure_code && <p class="bad">{words.failed}</p>}
      {failure_code && <ErrorNote error={new Problem(failure_code, failure)} />}
      {folder && !running && hasRole('system_admin', 'security_admin') && (
        <div class="row">
          <WriteButton write={write} class="small" onClick={start}>
            {words.start}
          </WriteButton>
        </div>
      )}
      <WriteState write={write} />
    </div>
  );
}
