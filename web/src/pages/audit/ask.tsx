// The page with the questions.

import { go, hasRole, isKind, type PageProps } from '../../core';
import { Tabs } from '../../ui';
import { AskActed } from './ask_acted';
import { AskClaim } from './ask_claim';
import { AskEmployee } from './ask_employee';
import { AskInstitution } from './ask_institution';
import { AskInvoice } from './ask_invoice';
import { AskPerson, usePersonQuestion } from './ask_person';
import { AskRecord } from './ask_record';
import { isAuthority } from './parts';
import { topicWords } from './words';

type Topic = keyof typeof topicWords;

export function Ask({ route: { query } }: PageProps) {
  // Kept here, so that the way back from a record or a claim does not record the question again.
  const question = usePersonQuestion();
  const knowsPersons = isAuthority() || (isKind('hospital') && hasRole('data_officer', 'compliance'));
  const topics: Topic[] = knowsPersons
    ? ['person', 'record', 'institution', 'claim', 'invoice', 'employee', 'acted']
    : ['institution', 'record', 'claim', 'employee', 'acted'];
  const topic = topics.find((one) => query.has(one) || query.get('about') === one) ?? (knowsPersons ? 'person' : 'institution');
  const tabs = (
    <Tabs value={topic} onChange={(about) => go('audit', { about })} options={topics.map((one) => [one, topicWords[one]])} />
  );
  const id = query.get(topic) ?? '';
  return (
    <div class="stack">
      {topic === 'person' && <AskPerson tabs={tabs} question={question} />}
      {topic === 'record' && <AskRecord key={id} tabs={tabs} id={id} />}
      {topic === 'institution' && <AskInstitution tabs={tabs} />}
      {topic === 'claim' && <AskClaim key={id} tabs={tabs} id={id} />}
      {topic === 'invoice' && <AskInvoice tabs={tabs} />}
      {topic === 'employee' && <AskEmployee key={id} tabs={tabs} id={id} employer={query.get('employer') ?? undefined} />}
      {topic === 'acted' && <AskActed key={id} tabs={tabs} id={id} />}
    </div>
  );
}
