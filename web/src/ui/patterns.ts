// Finds the patterns of the catalogue in a message, by the rules of src/messages/README.md.

const GAP = /\{(\w+)(?::number)?\}|…/g;

export class Cause {
  #expression: RegExp | undefined;
  readonly #firstWords: string;

  /** `en` is for a message that speaks of commands or requests. */
  constructor(
    readonly pattern: string,
    readonly zh: string,
    readonly en?: string,
  ) {
    this.#firstWords = pattern.replace(/^\{.*?\}/, '').split(/\{|…/)[0] ?? '';
  }

  /** Most are never needed. */
  get #compiled() {
    this.#expression ??= new RegExp(
      this.pattern.replace(/[.*+?^$()|[\]\\]/g, '\\$&').replace(GAP, (gap, name, at, whole) => {
        if (!name) return '.*?';
        if (at === 0) return `(?<${name}>[^;:。\\s][^;:。\\n]*?)`;
        return at + gap.length === whole.length ? `(?<${name}>[^;。\\n]+)` : `(?<${name}>[^;\\n]+?)`;
      }),
      'g',
    );
    return this.#expression;
  }

  /** `position` and `size` are those of the pattern's first words. */
  find(message: string) {
    const [found] = message.includes(this.#firstWords) ? message.matchAll(this.#compiled) : [];
    return (
      found && { position: message.indexOf(this.#firstWords, found.index), size: this.#firstWords.length, details: found.groups }
    );
  }

  /** Puts `text` in each place of the pattern. */
  replace(message: string, text: string) {
    return message.includes(this.#firstWords) ? message.replace(this.#compiled, text.replace(GAP, '$$<$1>')) : message;
  }
}

/** The cause that begins first, and of two the more literal one. */
export function findCause(causes: Cause[], message: string) {
  const [first] = causes
    .flatMap((cause) => [cause.find(message)].filter((found) => found !== undefined).map((found) => ({ cause, ...found })))
    .sort((a, b) => a.position - b.position || b.size - a.size || b.cause.pattern.length - a.cause.pattern.length);
  const filled = (text: string) => text.replace(GAP, (gap, name) => first?.details?.[name] ?? gap);
  return first && { zh: filled(first.cause.zh), en: first.cause.en && filled(first.cause.en) };
}
