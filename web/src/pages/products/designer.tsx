// One or two designs of a product: the form, the curves, the simulation, and publishing.

import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { download, readBase64, readTextFile, useLoad } from '../../core';
import { common, ErrorNote, FileButton, Head, Loaded, Loading, NodeText, Notice, Panel, Tabs } from '../../ui';
import { Curve, markOf } from './curve';
import { checkProduct, type ListFile, nameOf } from './data';
import { classesOf, type Design, type FileClass, type FileLiability, faultsOf, fileOf, LETTERS, listFilesOf } from './design';
import { type Editing, EditingContext } from './design_cell';
import { ClassesForm, type Insured } from './design_classes';
import { CasesForm, SublimitsForm } from './design_conditions';
import { BenefitForm, FrameForm, LimitsForm } from './design_form';
import { ExclusionsForm, LiabilityForm } from './design_liabilities';
import { GroupForm } from './design_tiers';
import { designWords } from './design_words';
import { type Edits, keepDesign } from './kept_design';
import { Publish } from './publish';
import { Simulation } from './simulation';
import { Trial } from './terms';
import { words } from './words';

const TYPING_MS = 250;

export type Draft = { file: File; follows?: string; bills?: File; edits?: Edits };
type OnFile = { onFile: (file: File | null) => void };

/** The node's answers to the files. While somebody types, and while a file is null, the answers before stay. */
function useChecked(files: (string | null)[], lists: ListFile[]) {
  const wanted = JSON.stringify(files);
  const [asked, setAsked] = useState(wanted);
  useEffect(() => {
    const timer = setTimeout(() => setAsked(wanted), TYPING_MS);
    return () => clearTimeout(timer);
  }, [wanted]);
  const load = useLoad(
    () => Promise.all((JSON.parse(asked) as typeof files).map((text) => (text ? checkProduct(text, lists) : undefined))),
    [asked],
  );
  const last = useRef<NonNullable<NonNullable<typeof load.data>[number]>['terms'][]>([]);
  last.current = files.map((_, at) => load.data?.[at]?.terms ?? last.current[at] ?? null);
  return { ...load, data: asked === wanted ? load.data : undefined, terms: last.current };
}

const FileFault = ({ message }: { message: string }) => (
  <Notice tone="bad">
    <p class="strong">{words.badTerms}</p>
    <NodeText of={message} />
  </Notice>
);

function DesignTabs({ designs, at, onChange }: { designs: Design[]; at: number; onChange: (all: Design[], at: number) => void }) {
  const isAlone = designs.length === 1;
  return (
    <div class="design-tabs">
      <Tabs
        value={String(at)}
        onChange={(chosen) => onChange(designs, Number(chosen))}
        options={designs.map((_, index) => [String(index), designWords.design(LETTERS[index] ?? '')])}
      />
      <button
        type="button"
        class="button small plain"
        onClick={() => (isAlone ? onChange([...designs, ...designs], 1) : onChange(designs.slice(at, at + 1), 0))}
      >
        {isAlone ? designWords.copy : designWords.keepOnly(LETTERS[at] ?? '')}
      </button>
    </div>
  );
}

type Opened = { original: Design; lists: ListFile[] };

function Designs({ original, lists, draft, onFile }: Opened & OnFile & { draft: Draft }) {
  const [[designs, at], setDesigns] = useState<[Design[], number]>([draft.edits?.designs ?? [original], draft.edits?.at ?? 0]);
  const [liabilityId, setLiability] = useState(1);
  const [classId, setClass] = useState(-1);
  const [insured, setInsured] = useState<Insured>(draft.edits?.insured ?? {});
  const [isKept, setKept] = useState(true);
  useLayoutEffect(() => {
    // A look at another product must not replace the draft.
    const isChanged = designs.length > 1 || designs[0] !== original || Object.keys(insured).length > 0;
    if (isChanged) setKept(keepDesign(draft, original, { designs, at, insured }));
  }, [designs, at, insured]);
  const design = designs[at] as Design;
  const liability = (design.liabilities[liabilityId - 1] ?? design.liabilities[0]) as FileLiability;
  const chosenClass = classesOf(design).find(({ id }) => id === classId) ?? (classesOf(design)[0] as FileClass);
  const files = designs.map((one) => (faultsOf(one).size ? null : fileOf(one, original)));
  const checked = useChecked(files, lists);
  const [file, answer] = [files[at], checked.data?.[at]];
  const editing: Editing = {
    design,
    faults: faultsOf(design),
    edit: (change) => {
      const copy = structuredClone(design);
      change(copy);
      setDesigns([designs.map((one, index) => (index === at ? copy : one)), at]);
    },
  };
  const letter = designs.length > 1 ? (LETTERS[at] ?? '') : '';
  const save = () => download(draft.file.name.replace(/(\.json)?$/, `${letter && `-${letter}`}.json`), file ?? '');
  return (
    <>
      <Head title={nameOf(design.name) || words.draft} note={<span class="chip accent">{words.draft}</span>}>
        <p class="soft subtitle">
          {draft.file.name} · {words.startsBetween(design.from, design.to)}
        </p>
        <FileButtons onFile={onFile} save={file ? save : undefined} />
      </Head>
      {!isKept && <Notice tone="warn">{designWords.notKept}</Notice>}
      <div class="sides designer">
        <div class="side">
          <Panel>
            <DesignTabs designs={designs} at={at} onChange={(...chosen) => setDesigns(chosen)} />
            <EditingContext.Provider value={editing}>
              <div class="terms" key={at}>
                {liability.benefit && <BenefitForm id={liability.id} per={liability.benefit.per} />}
                {liability.group > 0 && <GroupForm id={liability.group} mark={markOf(nameOf(liability.name))} />}
                {liability.group > 0 && <CasesForm id={liability.group} />}
                <LimitsForm chosen={liability.id} onSelect={setLiability} />
                <LiabilityForm of={liability} onSelect={setLiability} />
                <SublimitsForm liability={liability.id} />
                <ExclusionsForm />
                <ClassesForm
                  chosen={chosenClass}
                  onSelect={setClass}
                  liability={liability}
                  insured={insured}
                  onInsured={setInsured}
                />
                <FrameForm />
              </div>
            </EditingContext.Provider>
          </Panel>
          <Panel title={words.publish} aside={answer?.terms && <span class="ok">{words.checked}</span>} padded>
            {!file && <Notice tone="bad">{designWords.faults(editing.faults.size)}</Notice>}
            <ErrorNote error={checked.error} retry={checked.reload} />
            {answer?.errors.map(FileFault)}
            <Publish
              checked={answer?.terms ? answer : undefined}
              sharers={design.sharers?.length ?? 0}
              lists={lists.filter(({ name }) => listFilesOf(design).includes(name))}
              letter={letter}
              follows={draft.follows}
            />
          </Panel>
        </div>
        <div class="side">
          {checked.terms[0] ? (
            <Curve
              designs={checked.terms.flatMap((one) => one ?? [])}
              shown={at}
              liability={liability.id}
              premiumClass={chosenClass.id}
            />
          ) : (
            <Loading />
          )}
          <Simulation files={files} lists={lists} insured={insured} classes={designs.map(classesOf)} firstBills={draft.bills} />
          {checked.terms[at] && <Trial file={file} lists={lists} />}
        </div>
      </div>
    </>
  );
}

function FileButtons({ onFile, save }: OnFile & { save?: () => void }) {
  return (
    <div class="row">
      <button type="button" class="button small" disabled={!save} onClick={save}>
        {words.saveFile}
      </button>
      <FileButton class="small" label={words.otherFile} onFile={onFile} />
      <button type="button" class="button small" onClick={() => onFile(null)}>
        {common.close}
      </button>
    </div>
  );
}

/** None if the text is no product: the node then says what is wrong. */
function listsNamedIn(text: string) {
  try {
    return listFilesOf(JSON.parse(text));
  } catch {
    return [];
  }
}

/** The form opens only for a file that the node accepts, so it can rely on the file's shape. */
async function open(file: File, given: Record<string, File>) {
  const text = await readTextFile(file, 1);
  const names = listsNamedIn(text);
  const missing = names.filter((name) => !given[name]);
  if (missing.length) return { missing, errors: [] };
  const lists = await Promise.all(names.map(async (name) => ({ name, file_base64: await readBase64(given[name] as File, 8) })));
  const { terms, errors } = await checkProduct(text, lists);
  return { missing: terms ? [] : names, errors, opened: terms && { original: JSON.parse(text) as Design, lists } };
}

export function Designer({ draft, onFile }: OnFile & { draft: Draft }) {
  const [given, setGiven] = useState<Record<string, File>>({});
  const load = useLoad(() => open(draft.file, given), [draft, given]);
  if (load.data?.opened) return <Designs {...load.data.opened} draft={draft} onFile={onFile} />;
  return (
    <>
      <Head title={draft.file.name} note={<span class="chip accent">{words.draft}</span>}>
        <FileButtons onFile={onFile} />
      </Head>
      <Loaded of={load}>
        {({ errors, missing }) => (
          <>
            {errors.map(({ message }) => (
              <Notice tone="bad">
                <p class="strong">{words.badFile}</p>
                <NodeText of={message} />
              </Notice>
            ))}
            {missing.length > 0 && (
              <Panel title={designWords.lists} padded>
                <p>{designWords.aboutLists}</p>
                <div class="row">
                  {missing.map((name) => (
                    <FileButton label={designWords.selectList(name)} onFile={(list) => setGiven({ ...given, [name]: list })} />
                  ))}
                </div>
              </Panel>
            )}
          </>
        )}
      </Loaded>
    </>
  );
}
