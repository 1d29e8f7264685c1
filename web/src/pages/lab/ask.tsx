// The form of a question. It offers only the choices that the node allows together.

import { useState } from 'preact/hooks';
import { badInput, forget, go, link, normalized, useKept, useWrite } from '../../core';
import { Dialog, Form, Notice, Select, TextArea, TextField, WriteButton, WriteState } from '../../ui';
import { budgetLeft, type Lab, textOf } from './parts';
import { noiseWords, words } from './words';

type Allowed = Lab['allowed'];
type Dimensions = Allowed['dimensions'];

const REASON_BYTES_MAX = 200;

export function publicReason(typed: string) {
  if (new TextEncoder().encode(typed.trim()).length > REASON_BYTES_MAX) throw badInput(words.longReason);
  return typed.trim();
}

function DimensionFields({ allowed, by, onChange }: { allowed: Allowed; by: Dimensions; onChange: (by: Dimensions) => void }) {
  const field = (at: number) => {
    const others = by.filter((_, index) => index !== at);
    const free = allowed.dimensions.filter(
      (one) => !others.some((other) => other.dimension === one.dimension || (other.is_sum && one.is_sum)),
    );
    const options = free.map((one): [string, string] => [one.dimension, textOf(one.title)]);
    return (
      <Select<string>
        key={at}
        label={words.dimension(at + 1)}
        value={by[at]?.dimension ?? ''}
        options={at ? [['', words.noDimension], ...options] : options}
        onChange={(name) => onChange([...by.slice(0, at), ...free.filter((one) => one.dimension === name), ...by.slice(at + 1)])}
      />
    );
  };
  return <>{Array.from({ length: Math.min(by.length + 1, allowed.dimensions_max) }, (_, at) => field(at))}</>;
}

export function Ask({ lab, onClose }: { lab: Lab; onClose: () => void }) {
  const { allowed, bureaus } = lab;
  const [by, setBy] = useKept('lab/ask/by', allowed.dimensions.slice(0, 1));
  const [typed, setTyped] = useKept('lab/ask/typed', {
    year: String(allowed.last_year),
    to: bureaus[0]?.bureau ?? '',
    noise: 'medium',
    only: '',
    counties: '',
    reason: '',
  });
  const [earlier, setEarlier] = useState<{ id: string; choices: string }>();
  const write = useWrite();
  const field = (name: keyof typeof typed) => ({
    value: typed[name],
    onChange: (text: string) => setTyped({ ...typed, [name]: text }),
  });
  const only = normalized(typed.only).replace(/\s*[-–—~]\s*/, '-');
  const hasCounty = by.some((one) => one.dimension === 'county');
  const counties = hasCounty ? [...new Set(normalized(typed.counties).split(/\s*[\n\t,;、]\s*/))].filter(Boolean) : [];
  const noises = allowed.noises.filter((one) => one.noise !== 'fine' || (!only && by.every((other) => other.allows_fine)));
  const noise = noises.find((one) => one.noise === typed.noise) ?? (noises[0] as Allowed['noises'][number]);
  const choices = {
    year: Number(typed.year),
    to: typed.to,
    by: by.map((one) => one.dimension),
    only: only || undefined,
    counties,
    noise: noise.noise,
  };
  const again = earlier?.choices === JSON.stringify(choices);
  const left = budgetLeft(lab, choices.to, choices.year);
  const send = () =>
    write.run(async (client) => {
      const cells = by.reduce((all, one) => all * (one.cells + (one.dimension === 'county' ? counties.length : 0)), 1);
      if (cells > allowed.cells_max) throw badInput(words.manyCells(cells, allowed.cells_max));
      const asked = await client.post('/v1/lab/questions', {
        body: { ...choices, reason: publicReason(typed.reason) || undefined, again },
      });
      if (!asked.is_new) return setEarlier({ id: asked.question, choices: JSON.stringify(choices) });
      forget('lab/ask/');
      go(`lab/${asked.question}`);
    });
  return (
    <Dialog title={words.ask} onClose={onClose}>
      <Form onSubmit={send}>
        <TextField
          label={words.year}
          type="number"
          required
          min={allowed.first_year}
          max={allowed.last_year}
          {...field('year')}
        />
        {bureaus.length > 1 && (
          <Select label={words.bureau} options={bureaus.map((one) => [one.bureau, one.name] as const)} {...field('to')} />
        )}
        <DimensionFields allowed={allowed} by={by} onChange={setBy} />
        {hasCounty && <TextArea label={words.counties} hint={words.aboutCounties} required {...field('counties')} />}
        <TextField label={words.only} placeholder="C00-C97" {...field('only')} />
        <Select<string>
          label={words.noise}
          hint={words.aboutNoise(noise.deviation_hundredths / 100)}
          options={noises.map((one) => [one.noise, noiseWords[one.noise]])}
          {...field('noise')}
          value={noise.noise}
        />
        <TextField label={words.reason} hint={words.isPublic} {...field('reason')} />
        <Notice tone={noise.cost_hundredths > left ? 'warn' : 'accent'}>{words.costs(noise.cost_hundredths, left)}</Notice>
        {again && (
          <Notice tone="warn">
            {words.askedBefore} <a href={link(`lab/${earlier?.id}`)}>{words.openEarlier}</a>
          </Notice>
        )}
        <WriteButton write={write}>{again ? words.sendAgain : words.send}</WriteButton>
        <WriteState write={write} />
      </Form>
    </Dialog>
  );
}
