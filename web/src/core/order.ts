const names = new Intl.Collator('zh', { numeric: true });

/** The lowest rank first, and equal ranks by name: Chinese ones by pinyin. */
export const ranked = <T>(rows: readonly T[], name: (row: T) => string, rank: (row: T) => number = () => 0) =>
  [...rows].sort((a, b) => rank(a) - rank(b) || names.compare(name(a), name(b)));
