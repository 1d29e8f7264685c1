// The bills that the hospital's system has sent for the counter.

import { useContext, useState } from 'preact/hooks';
import { amount, api, dayRange, dayTime, defineWords, type PostAnswer, useLoad } from '../../core';
import { Loaded, Panel, SearchField, Table } from '../../ui';
import { FormAction, Visit } from './visit';
import { words } from './words';

export type SentBill = PostAnswer<'/v1/drafts/query'>['drafts'][number];

export const draftWords = defineWords({
  title: ['待结算账单', 'Bills from your billing system'],
  search: ['姓名、住院号或证件号码', 'Name, stay or ID'],
  show: ['显示待结算账单', 'Show the waiting bills'],
  back: ['返回待结算账单', 'Back to the waiting bills'],
  none: ['暂无收费系统发来的待结算账单。', 'No bill from your billing system is waiting.'],
  noMatch: ['没有符合条件的待结算账单。', 'No waiting bill matches.'],
  shown: (shown: number, all: number) => [
    `共 ${all} 份，显示最新的 ${shown} 份；其余请搜索。`,
    `The newest ${shown} of ${all}. Search for the others.`,
  ],
  name: ['姓名', 'Name'],
  days: ['就诊日期', 'Days'],
  arrived: ['收到时间', 'Arrived'],
  previewOnly: ['仅供预结算', 'Preview only'],
  reversal: ['冲红', 'Reversal'],
  replaces: ['已更新', 'Updated'],
  conflicts: ['与另一份账单不一致', 'Conflicts with another bill'],
  discard: ['移除', 'Discard'],
  confirmDiscard: ['从列表中移除', 'Remove from the list'],
  discardEffect: [
    '移除后，该账单不会上报，保险公司也不会据此理赔。',
    'This bill will not be reported, so no insurer will pay it.',
  ],
  awaitFinal: [
    '这是医保预结算（2303）数据，或发送时尚未出院。请在收费系统正式结算后，从列表中选择新账单。',
    'This is a pre-settlement (2303), or it was sent before the discharge. Settle in your system, then pick the new bill.',
  ],
});

const remarksOf = (of: SentBill) =>
  (of.preview_only || of.reversed || of.conflicts || of.replaces) && (
    <div class="row">
      {of.preview_only && <span class="chip warn">{draftWords.previewOnly}</span>}
      {of.reversed && <span class="chip warn">{draftWords.reversal}</span>}
      {of.conflicts && <span class="chip warn">{draftWords.conflicts}</span>}
      {of.replaces && !of.conflicts && <span class="chip">{draftWords.replaces}</span>}
    </div>
  );

/** Each look at the list is recorded. So it does not follow the feed, and stays closed at an unattended counter. */
export function SentBills({ onOpen }: { onOpen: (bill: SentBill) => void }) {
  const [isShown, setShown] = useState(!useContext(Visit).wasIdle);
  const [text, setText] = useState('');
  const list = useLoad(isShown ? () => api.post('/v1/drafts/query', { body: { text } }) : null, [text, isShown]);
  if (!isShown)
    return (
      <button type="button" class="button main" onClick={() => setShown(true)}>
        {draftWords.show}
      </button>
    );
  const tools = (
    <div class="row">
      <SearchField
        label={draftWords.search}
        value={text}
        onSearch={(typed) => (typed === text ? list.reload() : setText(typed))}
      />
      <button type="button" class="button small" onClick={list.reload}>
        {words.refresh}
      </button>
    </div>
  );
  return (
    <>
      {tools}
      <Panel title={draftWords.title}>
        <Loaded of={list}>
          {({ drafts, found }) => (
            <>
              <Table
                rows={drafts}
                rowKey={(row) => row.id}
                empty={text ? draftWords.noMatch : draftWords.none}
                onOpen={onOpen}
                columns={[
                  { title: draftWords.name, cell: (row) => <b>{row.patient_name || '–'}</b> },
                  { title: words.personNumber, cell: (row) => row.person },
                  { title: words.stayNumber, cell: (row) => <span class="mono">{row.number}</span> },
                  { title: draftWords.days, cell: (row) => dayRange(row.admitted, row.discharged) },
                  { title: words.amount(), cell: (row) => amount(row.total_fen), class: 'num' },
                  { title: draftWords.arrived, cell: (row) => dayTime(row.arrived_ms) },
                  { title: words.remark, cell: remarksOf },
                ]}
              />
              {found > drafts.length && <p class="padded small soft">{draftWords.shown(drafts.length, found)}</p>}
            </>
          )}
        </Loaded>
      </Panel>
    </>
  );
}

export const SentBillActions = ({ bill, onBack }: { bill: SentBill; onBack: () => void }) => (
  <>
    <button type="button" class="button" onClick={onBack}>
      {draftWords.back}
    </button>
    <FormAction
      label={draftWords.discard}
      confirm={draftWords.confirmDiscard}
      class="plain"
      needsNoForm
      act={(client) => client.post('/v1/drafts/{id}/discard', { path: { id: bill.id } }).then(onBack)}
    >
      <p class="strong">{[bill.patient_name, bill.number, amount(bill.total_fen)].filter(Boolean).join(' · ')}</p>
      <p>{draftWords.discardEffect}</p>
    </FormAction>
  </>
);
