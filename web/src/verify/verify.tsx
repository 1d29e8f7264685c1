// Takes files and shows their reports. The offline page and the console both use it.
import { useEffect, useState } from 'preact/hooks';
import { type GivenFile, isGenesis, readGiven, TooLarge } from './files';
import { type Judgement, judge, judgeAnswer, type Stated } from './judge';
import { ready } from './node_crypto';
import { Report } from './report';
import { Statement } from './statement';
import { isAnswer, type Language, readGenesis, type Texts } from './verifier.mjs';
import { advice, words } from './words';

interface Chosen {
  evidence: GivenFile[];
  genesis?: GivenFile;
  problem?: Texts;
}
type Results = { name: string; result: Judgement; stated?: Stated }[];

/** New files replace those of their kind. After a problem no earlier "Verified" stays on the page. */
async function choose(files: File[]): Promise<Partial<Chosen>> {
  const given: GivenFile[] = [];
  for (const file of files) {
    // Who selects all files of an unpacked archive also selects this page and its instructions.
    if (files.length > 1 && ['verify.html', 'README.txt'].includes(file.name)) continue;
    try {
      given.push(...(await readGiven(file)));
    } catch (error) {
      return { evidence: [], problem: (error instanceof TooLarge ? words.tooLarge : words.unreadable)(file.name) };
    }
  }
  const evidence = given.filter((file) => !isGenesis(file));
  const [genesis, second] = given.filter(isGenesis);
  const change = { problem: undefined, ...(evidence.length > 0 && { evidence }) };
  if (!genesis) return change;
  if (second) return { ...change, genesis: undefined, problem: words.twoGenesis };
  try {
    readGenesis(new TextEncoder().encode(genesis.text));
    return { ...change, genesis };
  } catch (error) {
    return { ...change, genesis: undefined, problem: words.badGenesis(genesis.name, (error as Error).message.slice(0, 200)) };
  }
}

async function judgeAll(evidence: GivenFile[], genesis: GivenFile): Promise<Results> {
  await ready;
  const results: Results = [];
  for (const file of evidence) {
    await new Promise((resolve) => setTimeout(resolve)); // lets the browser draw between large files
    results.push({ name: file.name, ...(isAnswer(file.text) ? judgeAnswer(file, genesis) : { result: judge(file, genesis) }) });
  }
  return results.sort((a, b) => Number(a.result.verdict === 'holds') - Number(b.result.verdict === 'holds'));
}

function useDrop(take: (files: File[]) => void) {
  useEffect(() => {
    const handle = (event: DragEvent) => {
      event.preventDefault();
      if (event.type === 'drop') take([...(event.dataTransfer?.files ?? [])]);
    };
    addEventListener('dragover', handle);
    addEventListener('drop', handle);
    return () => {
      removeEventListener('dragover', handle);
      removeEventListener('drop', handle);
    };
  }, [take]);
}

function Slot({ title, files, language }: { title: Texts; files: GivenFile[]; language: Language }) {
  const size = files.reduce((sum, file) => sum + file.bytes.length, 0);
  return (
    <div class="panel">
      <span class="soft small">{title[language]}</span>
      <b>{files.length > 1 ? words.files(files.length)[language] : files[0]?.name}</b>
      <span class="soft small">{files.length > 0 ? `${Math.ceil(size / 1024)} KB` : words.missing[language]}</span>
    </div>
  );
}

function Reports({ results, language }: { results: Results; language: Language }) {
  const good = results.flatMap(({ result }) => (result.verdict === 'holds' ? [result] : []));
  const bad = results.length - good.length;
  return (
    <>
      {results.length > 1 && (
        <p class={`proof-total strong ${bad > 0 ? 'bad' : 'ok'}`}>
          {(bad > 0 ? words.someFail(bad, results.length) : words.allHold(good.length))[language]}
        </p>
      )}
      {results.flatMap(({ name, result, stated }) =>
        stated
          ? [
              <Statement key={name} name={name} stated={stated} language={language} />,
              ...[...stated.parts, result].map((part, at) => (
                <Report key={`${name} ${at}`} name={`${name} (${at + 1})`} result={part} language={language} />
              )),
            ]
          : [<Report key={name} name={name} result={result} language={language} />],
      )}
      {good[0] && (
        <section class="panel proof-trust">
          <div>
            <h2>{words.telephone[language]}</h2>
            <p class="soft">{words.telephoneWhy[language]}</p>
            <p>{words.telephoneHow[language]}</p>
          </div>
          <p class="mono">{good[0].state.chainId.replace(/.{4}/g, '$& ')}</p>
        </section>
      )}
    </>
  );
}

export function Verify({ language, initial }: { language: Language; initial: Chosen }) {
  const [chosen, setChosen] = useState(initial);
  const [judged, setJudged] = useState<{ of: Chosen; results: Results }>();
  const { evidence, genesis, problem } = chosen;
  const isComplete = evidence.length > 0 && genesis;
  const take = (files: File[]) => choose(files).then((change) => setChosen((before) => ({ ...before, ...change })));
  useDrop(take);
  useEffect(() => {
    if (!isComplete) return;
    let isCurrent = true;
    judgeAll(evidence, genesis).then(
      (results) => isCurrent && setJudged({ of: chosen, results }),
      () => setChosen({ evidence: [], problem: advice.unchecked }),
    );
    return () => {
      isCurrent = false;
    };
  }, [chosen]);
  return (
    <div class="proof">
      <section class="proof-files">
        <Slot title={words.evidence} files={evidence} language={language} />
        <Slot title={words.genesis} files={genesis ? [genesis] : []} language={language} />
        <label class="proof-drop">
          {(isComplete ? words.dropOthers : words.drop)[language]}
          <input
            type="file"
            multiple
            onChange={({ currentTarget: input }) => {
              take([...(input.files ?? [])]);
              input.value = '';
            }}
          />
        </label>
      </section>
      {problem && (
        <p class="panel proof-start bad" role="alert">
          {problem[language]}
        </p>
      )}
      {judged?.of === chosen ? (
        <Reports results={judged.results} language={language} />
      ) : (
        <section class="panel proof-start" aria-live="polite">
          <h1>{(isComplete ? words.checking : words.start)[language]}</h1>
          {evidence.length === 0 && <p>{words.needsEvidence[language]}</p>}
          {!genesis && <p>{words.needsGenesis[language]}</p>}
          <p class="soft">{words.offline[language]}</p>
        </section>
      )}
    </div>
  );
}
