import { useState } from 'preact/hooks';
import { api, badInput, forget, type GetAnswer, memberKey, readTextFile, shortId, useKept, useWrite } from '../../core';
import { ranked } from '../../core/order';
import { Dialog, Facts, FileButton, Form, Notice, Select, TextField, WriteButton, WriteState } from '../../ui';
import type { Change } from '../../worker/proposal';
import { inMs, isTime, parametersOf, rivalsOf, settingTexts, type Unit, unitOf, unitWords, valueText } from './parameters';
import { Changes, forbids, ObjectionNote, Said, said } from './parts';
import { useSigning } from './transaction';
import { changeWords, proposeWords, words } from './words';

type Network = GetAnswer<'/v1/governance'>;
type Kind = keyof typeof changeWords;
type Entered = { kind: Kind; target: string; value: string; unit?: Unit; cards?: File[] };
type Checked = Awaited<ReturnType<typeof check>>;

const REASON_BYTES_MAX = 200;
const CARDS_MAX = 100;

function targetsOf(kind: Kind, network: Network): [label: string, options: [string, string][]] | null {
  if (kind === 'add' || kind === 'version') return null;
  if (kind === 'parameter')
    return [
      proposeWords.parameterName,
      parametersOf(network)
        .filter((one) => one.name)
        .map((one) => [String(one.id), `${one.name} = ${valueText(one.name, one.value)}`]),
    ];
  if (['move', 'validator', 'observer', 'removeNode'].includes(kind))
    return [
      words.node,
      network.nodes.map((one) => [one.node, `${one.institution_name} · ${one.address} · ${shortId(one.node.slice(2))}`]),
    ];
  return [
    words.institution,
    network.institutions
      .filter((one) => one.standing !== 'removed' && one.standing !== kind)
      .map((one) => [one.institution, `${one.name} · ${shortId(one.institution)}`]),
  ];
}

async function changeOf({ kind, target, value, unit, cards }: Entered, network: Network): Promise<Change> {
  if (kind === 'version') return { protocol_version: network.protocol_version + 1 };
  if (cards && cards.length > CARDS_MAX) throw badInput(proposeWords.manyCards);
  if (kind === 'add' && cards) return { cards: await Promise.all(cards.map((card) => readTextFile(card, 1))) };
  if (kind === 'parameter' && target) return { parameters: [{ id: Number(target), value: inMs(value, unit ?? 'ms') }] };
  const node = network.nodes.find((one) => one.node === target);
  if (node && kind === 'removeNode') return { nodes_removed: [target] };
  if (node && kind === 'move')
    return { nodes_changed: [{ node: target, address: value.trim(), votes: ['votes', 'syncs'].includes(node.duty) }] };
  if (node) return { nodes_changed: [{ node: target, address: node.address, votes: kind === 'validator' }] };
  const institution = network.institutions.find((one) => one.institution === target);
  if (!institution) throw badInput(proposeWords.incomplete);
  if (kind === 'rename')
    return { changed: [{ id: target, name: value.trim(), kinds: institution.kinds, region: institution.region }] };
  return { standings: [{ id: target, standing: kind }] };
}

/** The node explains the same bytes that the worker signs later. */
async function check(reason: string, change: Change) {
  if (new TextEncoder().encode(reason).length > REASON_BYTES_MAX) throw badInput(proposeWords.longReason);
  const draft = { reason, change };
  const cards = 'cards' in change ? change.cards : undefined;
  const content = await memberKey.sign('proposalContent', draft);
  if (!content) throw badInput(cards === undefined ? proposeWords.badValue : proposeWords.noCard);
  return { draft, content, told: await api.post('/v1/governance/check', { body: { content, cards } }) };
}

/** A time is typed in the unit of its present value, unless the user selects another. */
function withTarget(entered: Entered, target: string, network: Network): Entered {
  const now = entered.kind === 'parameter' ? parametersOf(network).find((one) => String(one.id) === target) : undefined;
  return { ...entered, target, unit: now && isTime(now.name) ? unitOf(now.value) : undefined };
}

type ReviewProps = Checked & { network: Network; onBack: () => void; onDone: () => void };

function Review({ draft, content, told, network, onBack, onDone }: ReviewProps) {
  const settings = 'parameters' in draft.change ? draft.change.parameters : [];
  const rivals = rivalsOf(network, settings).filter((one) => one.outcome === 'open');
  const [isConfirmed, setConfirmed] = useState(false);
  const { write, sign } = useSigning();
  // Another administrator may have voted, or a validator may have failed, in the meantime.
  const checkAgain = async () => {
    const { objection } = (await check(draft.reason, draft.change)).told;
    if (objection && forbids(objection, isConfirmed)) throw badInput(said(objection.why));
  };
  return (
    <>
      <p class="soft">{proposeWords.ifAccepted}</p>
      <Changes told={told} settings={settingTexts(network, settings, true)} />
      {rivals.map((one) => (
        <Notice tone="warn">{proposeWords.rival(shortId(one.proposal), one.by_name)}</Notice>
      ))}
      <Facts
        rows={[
          [proposeWords.reason, draft.reason],
          [proposeWords.fingerprint, told.fingerprint && <span class="mono">{told.fingerprint}</span>],
        ]}
      />
      {'cards' in draft.change && draft.change.cards.length === 1 && <p>{proposeWords.compare}</p>}
      <p>{said(told.tolerates)}</p>
      {told.warnings.map((warning) => (
        <Notice tone="warn">
          <Said of={warning} />
        </Notice>
      ))}
      <ObjectionNote of={told.objection} value={isConfirmed} onChange={setConfirmed} />
      <p class="soft">{proposeWords.isVote}</p>
      <div class="row">
        <WriteButton
          write={write}
          disabled={forbids(told.objection, isConfirmed)}
          onClick={() => sign({ act: 'propose', draft, shown: content }, onDone, checkAgain)}
        >
          {proposeWords.sign}
        </WriteButton>
        <button type="button" class="button" disabled={write.busy} onClick={onBack}>
          {proposeWords.back}
        </button>
      </div>
      <WriteState write={write} />
    </>
  );
}

const cardsLabel = (cards: File[] = []) =>
  cards.length > 1 ? proposeWords.cards(cards.length) : (cards[0]?.name ?? proposeWords.card);

export function NewProposal({ network, onClose, onDone }: { network: Network; onClose: () => void; onDone: () => void }) {
  const [entered, setEntered] = useState<Entered>({ kind: 'add', target: '', value: '' });
  const [reason, setReason] = useKept('proposal/reason', '');
  const [checked, setChecked] = useState<Checked | null>(null);
  const write = useWrite();
  const { kind } = entered;
  const targets = targetsOf(kind, network);
  const done = () => {
    forget('proposal/');
    onDone();
  };
  const review = () => write.run(async () => setChecked(await check(reason.trim(), await changeOf(entered, network))));
  return (
    <Dialog title={proposeWords.title} onClose={onClose}>
      {checked ? (
        <Review {...checked} network={network} onBack={() => setChecked(null)} onDone={done} />
      ) : (
        <Form onSubmit={review}>
          <Select
            label={proposeWords.kind}
            value={kind}
            options={Object.entries(changeWords) as [Kind, string][]}
            onChange={(chosen) => setEntered({ kind: chosen, target: '', value: '' })}
          />
          {kind === 'add' && (
            <FileButton label={cardsLabel(entered.cards)} onFiles={(cards) => setEntered({ ...entered, cards })} />
          )}
          {targets && (
            <Select<string>
              label={targets[0]}
              value={entered.target}
              options={[['', '–'], ...ranked(targets[1], ([, text]) => text)]}
              onChange={(target) => setEntered(withTarget(entered, target, network))}
            />
          )}
          {(kind === 'rename' || kind === 'move' || kind === 'parameter') && (
            <TextField
              label={proposeWords[kind]}
              required
              value={entered.value}
              onChange={(value) => setEntered({ ...entered, value })}
            />
          )}
          {entered.unit && (
            <Select
              label={proposeWords.unit}
              value={entered.unit}
              options={Object.entries(unitWords) as [Unit, string][]}
              onChange={(unit) => setEntered({ ...entered, unit })}
            />
          )}
          <TextField label={proposeWords.reason} hint={proposeWords.isPublic} required value={reason} onChange={setReason} />
          <WriteButton write={write}>{proposeWords.review}</WriteButton>
          <WriteState write={write} />
        </Form>
      )}
    </Dialog>
  );
}
