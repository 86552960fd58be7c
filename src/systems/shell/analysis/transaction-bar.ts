/** The Timeline's bar for one attempt of a session's transaction. */

import type { DeclaredBar, Lesson, Stage, Stretch } from '../../../analysis/api.ts'
import { listOf, NONE, recordsOf, revealing, underWay } from '../../../analysis/api.ts'
import { heardAt, inDoubt, startOf, type Transaction } from './transactions.ts'

/** If the coordinator crashes or the network divides before every server knows the decision, the bar goes on until they do. */
function afterDecision(
  { trace }: Lesson,
  transaction: Transaction,
  { phase, text, tone }: Stage,
): Stretch[] {
  const { to, coordinator, decisions } = transaction
  const isOwn = decisions.some(({ index, host }) => index === to && host === coordinator)
  const fault =
    isOwn &&
    recordsOf(trace, ['crash', 'isolated', 'cableCut'], startOf(transaction)).find(
      ({ type, host, index }) => type !== 'crash' || (host === coordinator && index >= to),
    )
  if (!fault || !phase) return []
  const since = Math.max(to, fault.index)
  const stretches: Stretch[] = []
  const heard = decisions
    .map((each) => ({ ...each, index: heardAt(trace, to, each) }))
    .sort((a, b) => a.index - b.index)
  for (const at of [since, ...heard.map(({ index }) => index).filter((index) => index > since)]) {
    const servers = listOf([...new Set(inDoubt({ ...transaction, decisions: heard }, at + 1))])
    if (!servers)
      return at === since ? [] : [...stretches, { ...revealing(tone, phase.word), at, phase }]
    const word = `${phase.word} at ${coordinator}; ${servers} in doubt`
    if (word !== stretches.at(-1)?.words[0])
      stretches.push({
        ...revealing('timer', word),
        at,
        phase: { ...phase, word, reason: undefined },
        aliases: [text],
      })
  }
  return stretches
}

/** `stages` are those of the Diagram's bar. */
export function transactionBar(
  lesson: Lesson,
  transaction: Transaction,
  stages: readonly Stage[],
): DeclaredBar {
  const { name, to, outcome } = transaction
  const stretches = stages
    .filter(({ at }) => at >= startOf(transaction))
    .map(({ at, tone, phase, text, alias }): Stretch => {
      // In red, a short bar would get the cross of an abort.
      const shown = phase?.word === 'blocked' ? 'timer' : tone
      const state = (tone === 'timer' ? underWay : revealing)(shown, phase?.word ?? text)
      return { ...state, at, phase, aliases: alias ? [alias] : [] }
    })
  const later = stages.slice(-1).flatMap((last) => afterDecision(lesson, transaction, last))
  const last = later.at(-1)
  return {
    kind: 'transaction',
    name,
    stretches: [...stretches, ...later],
    end: last && last.words[0] !== outcome ? NONE : (last?.at ?? to),
    commitPoint: outcome === 'committed' ? to : undefined,
  }
}
