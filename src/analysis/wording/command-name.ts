import { taskKindOf } from '../../simulation/trace/other-users.ts'

const LONGEST_NAME = 12

/** A line such as `echo draft w2-1 > note` is known by its purpose, and any other long one by its program. */
export function commandName(line: string): string {
  const kind = taskKindOf(line)
  if (kind === 'save' || kind === 'append' || kind === 'setup' || kind === 'pipeline') return kind
  if (kind === 'edit') return 'make'
  return line.length > LONGEST_NAME ? line.replace(/ .*/, '') : line
}
