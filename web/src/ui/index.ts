export * from './brand';
export * from './fields';
export * from './layout';
export * from './list';
export * from './print';
export * from './problem_words';
export * from './states';
export * from './words';
