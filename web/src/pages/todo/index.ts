import type { Page } from '../../core';
import { todoWords } from '../../ui';
import { countTasks, ToDo } from './todo';

export const todoPages: Page[] = [
  {
    path: 'todo',
    guide: 'guides/claims',
    title: () => todoWords.title,
    component: ToDo,
    group: 'work',
    isDaily: true,
    layout: 'flush',
    count: countTasks,
  },
];
