import type { Page } from '../../core';
import { todoWords } from '../../ui';
import { countTasks, ToDo } from './todo';

const page = {
  path: 'todo',
  title: () => todoWords.title,
  component: ToDo,
  group: 'work',
  isDaily: true,
  layout: 'flush',
  count: countTasks,
} as const;

/** A member gets the first one that fits. */
export const todoPages: Page[] = [
  { ...page, guide: 'guides/counter', kinds: ['hospital', 'pharmacy'] },
  { ...page, guide: 'guides/policies', kinds: ['medical_insurance'] },
  { ...page, guide: 'guides/claims' },
];
