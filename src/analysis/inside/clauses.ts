/** Tells a level's events briefly: machines that do the same thing share a sentence. */

import { joinWithAnd } from '../../base/words.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { byRecord } from '../lesson/sorted.ts'
import type { LevelEvent } from './level.ts'

export interface Clause extends Omit<LevelEvent, 'text'> {
  readonly host: string
  /** The sentence for a list of machines. `form` chooses between the singular and the plural. */
  say(hosts: string, form: (one: string, many: string) => string): string
}

const MOST_NAMED = 8

export const wordsOf = ({ say }: Clause): string => say('', (one) => one)

/** Joins equal clauses that follow each other within `gapNs`. The sentence comes with the last, so it tells nothing early. */
export function joinClauses(trace: Trace, clauses: readonly Clause[], gapNs: number): LevelEvent[] {
  const groups: { last: Clause; hosts: Set<string> }[] = []
  for (const clause of clauses.toSorted(byRecord)) {
    const group = groups.at(-1)
    const isNear = group && trace.time(clause.at) - trace.time(group.last.at) <= gapNs
    if (isNear && wordsOf(group.last) === wordsOf(clause)) {
      group.last = clause
      group.hosts.add(clause.host)
    } else groups.push({ last: clause, hosts: new Set([clause.host]) })
  }
  return groups.map(({ last: { at, say, lesson }, hosts }) => {
    const names =
      hosts.size > MOST_NAMED ? `${hosts.size} machines` : joinWithAnd([...hosts].sort())
    return { at, text: say(names, (one, many) => (hosts.size > 1 ? many : one)), lesson }
  })
}
