/** One bar for each transaction, with a stage for each of its phases and for its outcome. */
import { groupBy } from '../../base/group-by.ts'
import { NONE, type RecordIndex } from '../../trace/record.ts'
import type { Trace } from '../../trace/trace.ts'
import type { Phase } from '../lesson/description.ts'
import type { Tone } from '../lesson/figure.ts'
import type { Item } from '../lesson/model.ts'
import { recordsOf } from '../lesson/records.ts'
import { byRecord } from '../lesson/sorted.ts'
import { overWholeBar, withReason } from '../lesson/whole-bar.ts'
import { listOf } from './group-tracks.ts'
import type { Look, Span, Stage } from './track.ts'

/** The record at which a phase begins, if it does. */
type Change = readonly [
  record: { readonly index: RecordIndex } | undefined,
  word: string,
  where?: string,
]

const TONES: Readonly<Record<string, Tone>> = {
  committed: 'reply',
  provisional: 'pending',
  aborted: 'loss',
  interrupted: 'loss',
  inconsistent: 'loss',
}
const SIGNS: Partial<Record<Tone, string>> = { reply: ' ✓', loss: ' ✗' }

function transactionStage(
  at: RecordIndex,
  { transaction: name, subject, files, word, reason, isRetry }: Phase,
  tone: Tone,
  isFirst: boolean,
  isMark = false,
): Stage {
  const brief = `${name}${files && !isMark ? ` ${files}` : ''}${SIGNS[tone] ?? ''}`
  const lookOf = (said: string): Pick<Look, 'label' | 'forms'> => {
    const words = withReason(said, reason)
    const full = `${subject} · ${words}`
    return {
      label: full,
      forms: [
        full,
        `${name} · ${words}`,
        words,
        ...(SIGNS[tone] ? [brief, `${name}${SIGNS[tone]}`] : []),
        ...(SIGNS[tone] && isRetry ? [`retry${SIGNS[tone]}`] : []),
      ],
    }
  }
  return { at, tone, brief, ...lookOf(word), whole: lookOf(overWholeBar(word, isFirst)) }
}

/** The bar of a transaction that a system draws itself. */
export const withPhases = (item: Item): Span & Look => ({
  ...item,
  stages: item.stages?.flatMap(({ at, phase, tone, alias }) =>
    phase ? { ...transactionStage(at, phase, tone, at <= item.at, item.isSummary), alias } : [],
  ),
})

function barOf(
  transaction: string,
  end: RecordIndex,
  changes: readonly Change[],
  label = transaction,
): Span & Look {
  const stages = changes
    .flatMap(([record, word, where = ''], i) => {
      const phase = { transaction, subject: label + where, word }
      return record ? transactionStage(record.index, phase, TONES[word] ?? 'timer', i === 0) : []
    })
    .sort(byRecord)
  return { at: stages[0]?.at ?? 0, end, label, tone: 'timer', stages }
}

/** A transaction follows its coordinator, and ends with its last branch. If its branches disagree, the bar says so. */
function distributed(trace: Trace): (Span & Look)[] {
  const forced = groupBy(recordsOf(trace, ['logForced']), (each) => `${each.host} ${each.contents}`)
  const all = recordsOf(trace, ['change:branchState', 'commitBegun'])
  return [...groupBy(all, ({ name }) => name)].map(([name, records]) => {
    const changes = records.filter((each) => each.type !== 'commitBegun')
    const open = [...new Map(changes.map((each) => [each.entity, each])).values()].filter(
      ({ after }) => after === 'active' || after === 'prepared',
    )
    const outcomes = changes.filter(({ after }) => after === 'committed' || after === 'aborted')
    const voting = records.find(({ type }) => type === 'commitBegun')
    const coordinator = (voting ?? records[0])?.host
    // If the coordinator never decides, the outcome is known once all the others have one.
    const isLeftOver = open.every(({ host }) => host === coordinator)
    const outcome =
      outcomes.find(({ host }) => host === coordinator) ??
      (isLeftOver ? outcomes.at(-1) : undefined)
    const split = outcomes.find(({ after }) => after !== outcomes[0]?.after)
    const end = Math.min(outcome?.index ?? NONE, split?.index ?? NONE)
    const sites = changes
      .filter(({ host, index }) => host !== coordinator && index < (voting?.index ?? end))
      .map(({ host }) => host)
    const where = sites.length > 0 ? ` at ${listOf([...new Set(sites)])}` : ''
    const phases: Change[] = [
      [records[0], 'active'],
      [voting, 'voting', where],
      [forced.get(`${coordinator} ${name} commit`)?.[0], 'deciding', where],
    ]
    return barOf(name, open.length > 0 ? NONE : (records.at(-1)?.index ?? NONE), [
      ...phases.filter(([record]) => record && record.index < end),
      [end < (split?.index ?? NONE) ? outcome : undefined, outcome?.after ?? '', where],
      [split, 'inconsistent', where],
    ])
  })
}

/** A transaction of one machine ends with its own record, unless the machine crashes first. */
function ending(trace: Trace, begin: { host: string; index: RecordIndex }, own: Change): Change {
  const crash = recordsOf(trace, ['crash']).find(
    ({ host, index }) => host === begin.host && index > begin.index,
  )
  return crash && crash.index < (own[0]?.index ?? NONE) ? [crash, 'interrupted'] : own
}

function local(trace: Trace): (Span & Look)[] {
  const closes = new Map(recordsOf(trace, ['transactionClose']).map((each) => [each.index, each]))
  return recordsOf(trace, ['transactionOpen']).map((open) => {
    const close = closes.get(trace.closeOf(open.index))
    const last = ending(trace, open, [close, close?.outcome ?? ''])
    const first: Change = [open, open.isRedo ? 'redone' : 'active']
    return barOf(open.name, last[0]?.index ?? NONE, [first, last])
  })
}

export const transactionBars = (trace: Trace): (Span & Look)[] => [
  ...distributed(trace),
  ...local(trace),
]

/** The commit of a subtransaction is provisional, because its parent may still abort. */
export function childBars(trace: Trace): (Span & Look)[] {
  const ends = groupBy(recordsOf(trace, ['clientEnded']), ({ transaction }) => transaction)
  return recordsOf(trace, ['treeNodeBegun'])
    .filter(({ depth }) => depth > 0)
    .map((begin) => {
      const [name = ''] = begin.label.split(' ')
      const end = ends.get(name)?.find(({ index }) => index > begin.index)
      const word = end?.outcome === 'committed' ? 'provisional' : (end?.outcome ?? '')
      const last = ending(trace, begin, [end, word])
      return barOf(name, last[0]?.index ?? NONE, [[begin, 'active'], last], begin.label)
    })
}
