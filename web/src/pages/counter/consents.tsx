import { useEffect, useState } from 'preact/hooks';
import {
  api,
  badInput,
  type Client,
  config,
  DAY_MS,
  day,
  dayTime,
  hasRole,
  isKind,
  listed,
  normalized,
  now,
  type PostAnswer,
  today,
  useLoad,
  useWrite,
  wordFor,
} from '../../core';
import {
  Checkbox,
  common,
  Dialog,
  ErrorNote,
  Form,
  Loaded,
  Notice,
  Panel,
  printOnly,
  Select,
  Table,
  TextField,
  WriteButton,
  WriteState,
} from '../../ui';
import { type ConsentRow, canRevoke, consentRows } from '../person/consent_rows';
import { consentText, periodText, revocationEffect, scopeText } from '../person/parts';
import { classWords, consentStateWords, words as personWords, requestWords } from '../person/words';
import { ConsentForm, documentWords } from './documents';
import { sendForPerson } from './requests';
import { settleWords } from './settle_words';
import { FormAction, type ForPerson, formNumber, hasWrongCheckDigit } from './visit';
import { codeWords, words } from './words';

type RecordClass = keyof typeof classWords;
type Terms = { grantee: string; purposes: ('HPAYMT' | 'TREAT')[]; classes: RecordClass[]; to: string; guardian: string };
const CLASSES = Object.keys(classWords) as RecordClass[];

/** A code comes before the enrolment. It must reach two years beyond a cover that may begin in some months. */
const CODE_DAYS = 1200;

/** The last day of a consent to an insurer follows from the cover, so the node names it. */
const usualTerms = (isInsurer: boolean, isCode: boolean): Pick<Terms, 'purposes' | 'classes' | 'to'> =>
  isInsurer
    ? {
        purposes: ['HPAYMT'],
        classes: ['bill', 'clinical_summary', 'document'],
        to: isCode ? day(now() + CODE_DAYS * DAY_MS) : '',
      }
    : { purposes: ['TREAT'], classes: ['bill', 'clinical_summary', 'document', 'image'], to: day(now() + 365 * DAY_MS) };

const useTerms = (insurer = '') =>
  useState<Terms>({ grantee: insurer, purposes: [], classes: [], to: '', guardian: '', ...(insurer && usualTerms(true, false)) });

const useMembers = () => useLoad(() => api.get('/v1/audit/members', { query: { limit: 1 } }), []);

function checked(terms: Terms) {
  if (!terms.grantee || terms.classes.length === 0) throw badInput(words.termsMissing);
  return { ...terms, guardian: normalized(terms.guardian) || undefined };
}

function TermsFields({
  terms,
  onChange,
  hasScope = true,
  isCode = false,
}: {
  terms: Terms;
  onChange: (terms: Terms) => void;
  hasScope?: boolean;
  isCode?: boolean;
}) {
  const network = useMembers();
  const grantees =
    network.data?.institutions.filter(({ kinds }) => kinds.some((kind) => ['insurer', 'hospital', 'pharmacy'].includes(kind))) ??
    [];
  const choose = (grantee: string) => {
    const isInsurer = grantees.some((one) => one.institution === grantee && one.kinds.includes('insurer'));
    onChange({ ...terms, grantee, ...usualTerms(isInsurer, isCode) });
  };
  const toggle = (name: RecordClass, isOn: boolean) =>
    onChange({ ...terms, classes: CLASSES.filter((one) => (one === name ? isOn : terms.classes.includes(one))) });
  return (
    <>
      <ErrorNote error={network.error} retry={network.reload} />
      <Select
        label={words.grantee}
        value={terms.grantee}
        onChange={choose}
        hint={hasScope && terms.classes.length ? scopeText(terms) : undefined}
        options={[['', words.choose], ...grantees.map((one) => [one.institution, one.name] as const)]}
      />
      {hasScope && (
        <fieldset class="fields">
          <legend>{words.scope}</legend>
          {CLASSES.map((name) => (
            <Checkbox
              key={name}
              label={classWords[name]}
              value={terms.classes.includes(name)}
              onChange={(isOn) => toggle(name, isOn)}
            />
          ))}
        </fieldset>
      )}
      <div class="fields">
        {hasScope && (
          <TextField
            type="date"
            label={words.lastDay}
            min={today()}
            required
            value={terms.to}
            onChange={(to) => onChange({ ...terms, to })}
          />
        )}
        <TextField
          label={words.guardian}
          error={hasWrongCheckDigit(normalized(terms.guardian)) && words.wrongCheckDigit}
          value={terms.guardian}
          onChange={(guardian) => onChange({ ...terms, guardian })}
        />
      </div>
    </>
  );
}

type NewConsentProps = ForPerson & { name?: string; insurer?: string; onGiven: () => void };

export function NewConsent({ person, name = '', insurer, onGiven }: NewConsentProps) {
  const [terms, setTerms] = useTerms(insurer);
  const [evidence, setEvidence] = useState('');
  const [printedName, setPrintedName] = useState(name);
  const [stay, setStay] = useState('');
  const write = useWrite();
  const isToSelf = terms.grantee === config.institution;
  const isForClaims = terms.purposes.includes('HPAYMT') && isKind('hospital', 'pharmacy');
  const encounter = (isForClaims && normalized(stay)) || undefined;
  const [confirmed, setConfirmed] = useState('');
  const { grantee: chosen } = terms;
  const earlier = useLoad(
    chosen ? async () => ({ chosen, ...(await api.post('/v1/consents/query', { body: { person, grantee: chosen } })) }) : null,
    [chosen],
  );
  const known = earlier.data?.chosen === chosen ? earlier.data : undefined;
  useEffect(() => setTerms((typed) => ({ ...typed, to: typed.to || (known?.default_to ?? '') })), [known]);
  const equal = known?.consents.find(
    ({ state, policy, encounter: only, purposes, classes }) =>
      state === 'effective' &&
      !policy && // an enrolment's consent serves no other policy
      !only &&
      terms.purposes.every((one) => purposes.includes(one)) &&
      terms.classes.every((one) => classes.includes(one)),
  );
  const give = async (client: Client, after_revocation?: boolean) => {
    const body = { person, ...checked(terms), to: terms.to || undefined, encounter, after_revocation };
    // A stay that has not ended is not known yet, so a second click records the consent.
    if (body.encounter && body.encounter !== confirmed) {
      const numbers = (await api.post('/v1/stays/query', { body: { person } })).stays.map(({ number }) => number);
      setConfirmed(body.encounter);
      const isAsked = (one: string) => normalized(one).toUpperCase() === body.encounter?.toUpperCase();
      if (!numbers.some(isAsked)) throw badInput(words.unknownStay(listed(numbers)));
    }
    const shown = isToSelf ? { code: normalized(evidence) } : { form: formNumber(evidence) };
    await client.post('/v1/consents', { body: { ...body, ...shown } });
    onGiven();
  };
  const network = useMembers();
  const granteeName = network.data?.institutions.find((one) => one.institution === terms.grantee)?.name ?? '';
  const printForm = () =>
    printOnly(
      <ConsentForm
        person={person.value}
        name={printedName}
        terms={{ ...checked(terms), granteeName }}
        stay={encounter}
        form={normalized(evidence)}
      />,
    );
  return (
    <Form onSubmit={() => write.run(give)}>
      <TermsFields terms={terms} onChange={setTerms} />
      <ErrorNote error={earlier.error} retry={earlier.reload} />
      {equal && !stay && <Notice tone="warn">{words.equalHolds(periodText(equal))}</Notice>}
      {terms.purposes.includes('HPAYMT') && !terms.classes.includes('bill') && <Notice tone="warn">{words.lacksBill}</Notice>}
      {!isToSelf && <TextField label={documentWords.nameOnForm} value={printedName} onChange={setPrintedName} />}
      {isForClaims && <TextField label={words.onlyStay} value={stay} onChange={setStay} />}
      <TextField
        label={isToSelf ? words.code : words.form}
        hint={isToSelf ? words.codeFromElsewhere : words.formHint}
        value={evidence}
        onChange={setEvidence}
        focus={Boolean(insurer)}
      />
      {terms.purposes.includes('HPAYMT') && <p class="small soft">{settleWords.previewTold}</p>}
      <WriteState write={write} />
      <WriteButton write={write} onClick={() => write.run(give)}>
        {words.recordConsent}
      </WriteButton>
      {write.error?.message.includes('--after-revocation') && (
        <button type="button" onClick={() => write.run((client) => give(client, true))}>
          {words.signedAfterRevocation}
        </button>
      )}
      {!isToSelf && (
        <button
          type="button"
          class="button"
          disabled={!granteeName || !terms.to || terms.classes.length === 0}
          onClick={printForm}
        >
          {documentWords.printForm}
        </button>
      )}
    </Form>
  );
}

function NewCode({ person }: ForPerson) {
  const [terms, setTerms] = useTerms();
  const [use, setUse] = useState<keyof typeof codeWords>('consent');
  const [issued, setIssued] = useState<PostAnswer<'/v1/authorizations'>>();
  const write = useWrite();
  if (issued) {
    const slip = (
      <div class="stack">
        <p class="counter-code mono">{issued.code}</p>
        <p>
          {codeWords[use]} · {issued.grantee_name}
          {use === 'consent' && ` · ${scopeText(terms)} · ${personWords.until(terms.to)}`}
        </p>
        {use === 'consent' && terms.purposes.includes('HPAYMT') && <p>{personWords.insurerLearns}</p>}
        <p class="soft">{words.codeValid(dayTime(issued.expires_ms))}</p>
      </div>
    );
    return (
      <>
        {slip}
        <button type="button" class="button main" onClick={() => printOnly(slip)}>
          {common.print}
        </button>
      </>
    );
  }
  return (
    <Form
      onSubmit={() =>
        write.run((client) =>
          client.post('/v1/authorizations', { body: { person, ...checked(terms), for: use } }).then(setIssued),
        )
      }
    >
      <Select label={words.codeFor} value={use} onChange={setUse} options={Object.entries(codeWords) as [typeof use, string][]} />
      <TermsFields terms={terms} onChange={setTerms} hasScope={use === 'consent'} isCode />
      <WriteState write={write} />
      <WriteButton write={write}>{words.issueCode}</WriteButton>
    </Form>
  );
}

export function Consents({ person }: ForPerson) {
  const load = useLoad(() => api.post('/v1/consents/query', { body: { person } }), []);
  const [dialog, setDialog] = useState<'newConsent' | 'code'>();
  const onGiven = () => {
    setDialog(undefined);
    load.reload();
  };
  const revokeAll = async (client: Client, { grantee, purpose }: ConsentRow, form: string) => {
    const body = { person, grantee, purpose, form, employee_signs: true };
    const { unsigned_consents: ids } = await client.post('/v1/consents/revoke', { body });
    for (const id of ids) await sendForPerson(client, 'revoke', id, form);
    load.reload();
  };
  const revoke = (row: ConsentRow) =>
    canRevoke(row) && (
      <FormAction
        label={requestWords.revoke}
        confirm={words.confirmRevoke(row.grantee_name)}
        act={(client, form) => revokeAll(client, row, form)}
      >
        <p class="soft">{consentText(row)}</p>
        <p>{revocationEffect(row)}</p>
      </FormAction>
    );
  const buttons = (
    <div class="row">
      <button type="button" class="button small main" onClick={() => setDialog('newConsent')}>
        {words.newConsent}
      </button>
      {hasRole('data_officer') && (
        <button type="button" class="button small" onClick={() => setDialog('code')}>
          {words.code}
        </button>
      )}
    </div>
  );
  return (
    <Panel title={words.whoMaySee} aside={buttons}>
      {load.data?.only_own_part && <p class="soft small padded">{words.toOtherInstitutions}</p>}
      {load.data?.consents_left_out && <Notice tone="warn">{common.incomplete}</Notice>}
      <Loaded of={load}>
        {({ consents }) => (
          <Table
            rows={consentRows(consents)}
            rowKey={(row) => row.key}
            empty={personWords.noConsents}
            columns={[
              { title: words.grantee, cell: (row) => <b>{row.grantee_name}</b> },
              { title: words.scope, cell: consentText },
              { title: words.period, cell: (row) => periodText(row) },
              {
                title: words.state,
                cell: ({ state }) => (
                  <span class={`chip ${state === 'effective' ? 'ok' : ''}`}>{wordFor(consentStateWords, state)}</span>
                ),
              },
              { title: words.actions, cell: revoke },
            ]}
          />
        )}
      </Loaded>
      {dialog && (
        <Dialog title={words[dialog]} onClose={() => setDialog(undefined)}>
          {dialog === 'code' ? <NewCode person={person} /> : <NewConsent person={person} onGiven={onGiven} />}
        </Dialog>
      )}
    </Panel>
  );
}
