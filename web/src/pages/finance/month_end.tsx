// An insurer's month end: figures, workbook and bank statement.

import { useEffect, useMemo, useState } from 'preact/hooks';
import { api, asProblem, count, downloadBase64, type GetAnswer, language, type Problem, useInAddress, useLoad } from '../../core';
import { Empty, ErrorNote, Head, Loaded, Notice, Select } from '../../ui';
import { months } from '../accounts/confirm';
import { Button } from '../desk/claim_list';
import { LossRatios, Summary, Triangle } from './figures';
import { BankStatement } from './statement';
import { stepWords, words } from './words';
import './finance.css';

type Answer = GetAnswer<'/v1/finance/report'>;

/** Asks until the node has finished. Once the page is left it stops asking, and so the node stops too. */
function useReport(month: string) {
  const [progress, setProgress] = useState<Answer['progress']>();
  const page = useMemo(() => ({ isLeft: false }), []);
  useEffect(() => () => void Object.assign(page, { isLeft: true }), []);
  const ask = async (workbook?: 'zh' | 'en') => {
    try {
      for (;;) {
        const answer = await api.get('/v1/finance/report', { query: { month, workbook } });
        if (!answer.progress || page.isLeft) return answer;
        setProgress(answer.progress);
      }
    } finally {
      setProgress(undefined);
    }
  };
  const bar = progress && (
    <div class="finance-progress">
      {stepWords[progress.step]} {progress.done > 0 && count(progress.done)}
      <progress aria-label={stepWords[progress.step]} {...(progress.of > 0 && { value: progress.done, max: progress.of })} />
    </div>
  );
  return { ask, bar };
}

function Workbook({ month }: { month: string }) {
  const { ask, bar } = useReport(month);
  const [state, setState] = useState<{ runs?: boolean; error?: Problem }>({});
  const save = async () => {
    setState({ runs: true });
    try {
      const { workbook_base64: file } = await ask(language.value);
      if (file) downloadBase64(`${words.title} ${month}.xlsx`, file);
      setState({});
    } catch (error) {
      setState({ error: asProblem(error) });
    }
  };
  return (
    <>
      <Button class="main" onClick={save} disabled={state.runs}>
        {words.download}
      </Button>
      {bar}
      <ErrorNote error={state.error} />
    </>
  );
}

function Figures({ month, report }: { month: string; report: NonNullable<Answer['report']> }) {
  const [chosen, setChosen] = useInAddress<string>('product', '');
  const product = report.products.find((one) => one.product === chosen) ?? report.products.at(0);
  if (!product) return <Empty>{words.none}</Empty>;
  const options = report.products.map((one) => [one.product, one.name[language.value]] as const);
  const incomplete = new Set(report.products.flatMap((one) => one.incomplete_months));
  return (
    <>
      {incomplete.size > 0 && <Notice tone="bad">{words.incomplete([...incomplete].sort().join(', '))}</Notice>}
      <div class="finance-actions">
        <Select label={words.product} value={product.product} onChange={setChosen} options={options} />
        <Workbook month={month} />
      </div>
      {product.amount_unknown > 0 && <Notice tone="warn">{words.unknown(product.amount_unknown)}</Notice>}
      {report.invoices > 0 && <Notice tone="warn">{words.invoices(report.invoices)}</Notice>}
      <Summary product={product} />
      <LossRatios product={product} />
      <Triangle product={product} />
    </>
  );
}

function Month({ month }: { month: string }) {
  const { ask, bar } = useReport(month);
  const answer = useLoad(() => ask(), []);
  return (
    <>
      {bar ?? <Loaded of={answer}>{({ report }) => report && <Figures month={month} report={report} />}</Loaded>}
      <BankStatement month={month} />
    </>
  );
}

export function MonthEnd() {
  const past = months().slice(1);
  const [month, setMonth] = useInAddress<string>('month', past[0] ?? '', past);
  return (
    <div class="stack">
      <Head title={words.title} note={words.note}>
        <Select label={words.month} value={month} onChange={setMonth} options={past.map((one) => [one, one] as const)} />
      </Head>
      <Month key={month} month={month} />
    </div>
  );
}
