// The node words its messages for the command line. Whoever reads a page cannot type a command or a flag.

const COMMAND = /\bbaoliand? [a-z]|(?:^|[^\w-])--[a-z]/;

/** What stands before a colon or an alternative holds without the command, unless it is only the command's condition. */
function beforeCommand(clause: string): string {
  const parts = clause.split(/(?=: |：|, or )/);
  const end = parts.findIndex((part) => COMMAND.test(part));
  if (end < 0) return clause;
  const isCondition = /^\W*(or )?(if|to) /i.test(parts[end - 1] ?? '');
  return parts.slice(0, isCondition ? end - 1 : end).join('');
}

/** Leaves out each remark in brackets and each clause that names a command or a flag. Half an advice could mislead. */
export function withoutCommands(text: string): string {
  if (!COMMAND.test(text)) return text;
  return text
    .replace(/ ?\([^()]*\)|（[^（）]*）/g, (remark) => (COMMAND.test(remark) ? '' : remark))
    .split(/(?=[;.] |\.$|[；。\n])/)
    .map(beforeCommand)
    .join('')
    .replace(/^[;.；。\s]+/, '');
}
