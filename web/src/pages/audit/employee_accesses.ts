// Reads all pages of a question about an employee. Each page is a recorded question.

import { api, type PostAnswer, type PostBody } from '../../core';
import { employeeWords } from './employee_words';
import { explained, readPages } from './parts';
import { ofEmployee } from './staff';

export type EmployeePage = Omit<PostAnswer<'/v1/audit/attested'>, 'acts'>;
type Question = PostBody<'/v1/audit/employee'>;

async function allPages<One extends EmployeePage>(ask: (after?: number) => Promise<One>) {
  const { first, pages, isCut } = await ofEmployee(readPages<number, One>(ask)).catch(
    explained('not_authorized', employeeWords.askEmployer),
  );
  const gaps = new Map(pages.flatMap((page) => page.left_out).map((gap) => [JSON.stringify(gap), gap]));
  return {
    pages,
    whole: {
      ...first,
      left_out: [...gaps.values()],
      lacksPages: isCut,
      unattributed: pages.reduce((sum, page) => sum + page.unattributed, 0),
    },
  };
}

export async function attestedBy(body: Question) {
  const { whole, pages } = await allPages((after) => api.post('/v1/audit/attested', { body: { ...body, after } }));
  return { ...whole, acts: pages.flatMap((page) => page.acts).reverse() };
}

export async function accessedBy(body: Question) {
  const { whole, pages } = await allPages((after) => api.post('/v1/audit/employee', { body: { ...body, after } }));
  return {
    ...whole,
    recorded: { height: whole.access_height },
    accesses: pages.flatMap((page) => page.accesses),
    reported: pages.flatMap((page) => page.reported),
    entries: pages
      .flatMap((page) => page.entries)
      .map((entry, place) => ({ ...entry, place }))
      .reverse(),
  };
}

/** The emergency accesses that the chain allowed. Staff logs and the hospital's own systems have none. */
export async function emergenciesBy(body: Question) {
  const { accesses, lists, left_out, lacksPages, from_ms, to_ms, recorded } = await accessedBy(body);
  return {
    accesses: accesses.filter((one) => one.basis === 'break_glass' && one.outcome !== 'denied'),
    lists: lists.filter((one) => one.kind === 'reads_by_institution'),
    left_out: left_out.filter((one) => one.what === 'older_blocks'),
    lacksPages,
    from_ms,
    to_ms,
    recorded,
  };
}
