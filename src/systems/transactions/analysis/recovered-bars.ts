/** The bars of a server that commits with one write, and redoes a committed transaction after a crash. */

import type { BarState, DeclaredBar, Lesson, RecordIndex, Stretch } from '../../../analysis/api.ts'
import { addStretch, formerLabels, NONE, revealing, underWay } from '../../../analysis/api.ts'

export interface ServerEvent {
  /** `applied` finishes what has committed, and `stop` means that the server has ended or lost its disk. */
  readonly type:
    | 'begin'
    | 'committing'
    | 'commit'
    | 'apply'
    | 'abort'
    | 'crash'
    | 'reboot'
    | 'redo'
    | 'applied'
    | 'stop'
  readonly index: RecordIndex
  readonly host: string
  /** Without it, the event concerns all the open transactions of the server. */
  readonly transaction?: string | undefined
}

interface Attempt extends DeclaredBar {
  readonly host: string
  readonly stretches: Stretch[]
  end: RecordIndex
  commitPoint?: RecordIndex
}

type Change = readonly [state: BarState, formerPhases: readonly string[], isLast?: boolean]
type Changes = Partial<Record<ServerEvent['type'], Change>>

const ABORTED: Change = [revealing('loss', 'aborted'), ['aborted'], true]

const beforeCommit = (host: string): Changes => ({
  begin: [underWay('muted', 'active'), ['active']],
  committing: [underWay('timer', 'writing the flag', 'committing'), ['active']],
  commit: [revealing('reply', 'committed'), ['committed']],
  abort: ABORTED,
  crash: [
    {
      ...revealing(
        'loss',
        `aborted: ${host} crashed before the commit point`,
        `aborted: ${host} crashed`,
        'aborted',
      ),
      duringQuestion: underWay('timer', `${host} crashed`),
    },
    ['interrupted', 'aborted'],
    true,
  ],
  stop: [underWay('timer', `${host} cannot go on`, 'stopped'), ['active']],
})

const afterCommit = (host: string): Changes => ({
  apply: [revealing('reply', 'committed, applying', 'committed'), ['committed']],
  crash: [
    {
      ...revealing('timer', `committed; ${host} is down`, 'committed'),
      duringQuestion: underWay('timer', `${host} crashed`),
    },
    ['committed', 'interrupted'],
  ],
  reboot: [
    {
      ...revealing('timer', `committed; ${host} is recovering`, 'recovering'),
      duringQuestion: underWay('timer', `${host} has restarted`),
    },
    ['committed'],
  ],
  redo: [revealing('reply', 'committed, redoing', 'redoing'), ['committed', 'redone']],
  applied: [revealing('reply', 'committed and done', 'committed', 'done'), ['committed'], true],
  abort: [revealing('loss', 'discarded: its flag was lost', 'discarded'), ['aborted'], true],
  stop: [revealing('timer', `committed; ${host} cannot go on`, 'committed'), ['committed']],
})

export function recoveredBars(lesson: Lesson, own: readonly ServerEvent[]): DeclaredBar[] {
  const { trace } = lesson
  // A disk may finish a write as the power fails, so a commit comes first in its instant.
  const placeOf = ({ type, index }: ServerEvent): number =>
    type === 'commit' || type === 'apply' ? trace.firstAt(trace.time(index)) - 0.5 : index
  const events: ServerEvent[] = [...own, ...lesson.records('crash', 'reboot')]
  const all: Attempt[] = []
  const open = new Set<Attempt>()
  for (const { type, index, host, transaction } of events.sort((a, b) => placeOf(a) - placeOf(b))) {
    if (type === 'begin' && transaction) {
      const attempt: Attempt = {
        kind: 'transaction',
        name: transaction,
        host,
        stretches: [],
        end: NONE,
      }
      all.push(attempt)
      open.add(attempt)
    }
    for (const attempt of open) {
      const { name, stretches, commitPoint } = attempt
      const change = (commitPoint === undefined ? beforeCommit : afterCommit)(host)[type]
      if (!change || attempt.host !== host || (transaction ?? name) !== name) continue
      const [state, formerPhases, isLast] = change
      addStretch(stretches, index, { ...state, aliases: formerLabels(name, ...formerPhases) })
      if (type === 'commit') attempt.commitPoint = index
      if (!isLast) continue
      attempt.end = index
      open.delete(attempt)
    }
  }
  return all
}
