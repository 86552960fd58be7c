/** The bars of subtransactions. A child's commit is provisional until its ancestors have decided. */

import type { BarState, DeclaredBar, Lesson, RecordIndex, Stretch } from '../../../analysis/api.ts'
import {
  countWhile,
  formerLabels,
  groupBy,
  NONE,
  pushTo,
  replaceTransactionIds,
  revealing,
  underWay,
} from '../../../analysis/api.ts'

export interface TopLevel {
  readonly name: string
  /** NONE while it is open at any site. */
  end: RecordIndex
  commitPoint?: RecordIndex
  abortPoint?: RecordIndex
}

const PROVISIONAL: BarState = {
  words: ['provisionally committed', 'provisional'],
  tone: 'reply',
  isProvisional: true,
}

/** In the variant whose servers make a child's commit durable. */
const FINAL = revealing('reply', 'committed at once', 'committed')

/** `T5`, `T5.1` and `T5.1.2` for the last of these. */
const lineageOf = (path: string): string[] =>
  path.split('.').map((_, i, parts) => parts.slice(0, i + 1).join('.'))

/** By child: when a server that holds its work first gives up the whole transaction, or loses it in a crash. */
export function lossesOf(lesson: Lesson): Map<string, Stretch> {
  const losses = new Map<string, Stretch>()
  const childrenAt = new Map<string, string[]>()
  for (const record of lesson.records('lockInherited', 'change:branchState')) {
    const { type, host, index: at } = record
    if (type === 'lockInherited') {
      pushTo(childrenAt, `${host} ${lineageOf(record.transaction)[0]}`, record.transaction)
      continue
    }
    const isLost = record.before === 'active' && record.after === 'none'
    if (!isLost && record.after !== 'aborted') continue
    const words = isLost ? [`lost in ${host}’s crash`, 'lost'] : [`undone at ${host}`, 'undone']
    for (const path of childrenAt.get(`${host} ${record.name}`) ?? [])
      if (!losses.has(path))
        losses.set(path, { ...revealing('loss', ...words), duringQuestion: PROVISIONAL, at })
  }
  return losses
}

/** In this variant, the servers take a child's commit as final. */
export const commitsAtOnce = ({ setup }: Lesson): boolean =>
  Object.values(setup.programs ?? {}).some(({ args }) => args.childCommit === 'at-once')

export function childBars(lesson: Lesson, tops: ReadonlyMap<string, TopLevel>): DeclaredBar[] {
  const named = (text: string): string => replaceTransactionIds(lesson.trace, text)
  const begins = lesson.records('treeNodeBegun').filter(({ depth }) => depth > 0)
  const byPath = new Map(begins.map((begin) => [begin.label.replace(/ .*/, ''), begin]))
  const ends = new Map(lesson.records('clientEnded').map((end) => [end.transaction, end]))
  const crashes = groupBy(lesson.records('crash'), ({ host }) => host)
  const losses = begins.length > 0 ? lossesOf(lesson) : undefined
  const isFinal = commitsAtOnce(lesson)
  const endOf = (path: string, outcome: string): RecordIndex => {
    const end = ends.get(path)
    return end?.outcome === outcome ? end.index : NONE
  }
  return [...byPath].map(([path, { index, host, label }]): DeclaredBar => {
    const name = named(label)
    const [root = '', ...below] = lineageOf(path)
    const { commitPoint = NONE, abortPoint = NONE, end = NONE } = tops.get(root) ?? {}
    const provisional = endOf(path, 'committed')
    const own = crashes.get(host) ?? []
    const crash = own[countWhile(own, (each) => each.index < index)]?.index ?? NONE
    const stretch = (at: RecordIndex, state: BarState, former: string): Stretch => ({
      ...state,
      at: Math.max(at, index),
      aliases: formerLabels(name, former),
    })
    const abortOf = (ancestor: string, at: RecordIndex): Stretch => {
      if (ancestor === path) return stretch(at, revealing('loss', 'aborted'), 'aborted')
      return provisional < at
        ? stretch(at, revealing('loss', `undone by ${named(ancestor)}`, 'undone'), 'provisional')
        : stretch(
            at,
            revealing('loss', `aborted with ${named(ancestor)}`, 'aborted'),
            crash < at ? 'interrupted' : 'active',
          )
    }
    const outcome = [
      stretch(
        commitPoint,
        revealing('reply', `committed with ${named(root)}`, 'committed'),
        'provisional',
      ),
      stretch(isFinal ? provisional : NONE, FINAL, 'provisional'),
      abortOf(root, abortPoint),
      ...below.map((each) => abortOf(each, endOf(each, 'aborted'))),
    ].reduce((first, each) => (each.at < first.at ? each : first))
    const loss = provisional < crash ? losses?.get(path) : undefined
    const before = [
      stretch(index, underWay('muted', 'active'), 'active'),
      provisional < crash
        ? stretch(provisional, PROVISIONAL, 'provisional')
        : stretch(
            crash,
            underWay('timer', `interrupted by ${host}’s crash`, 'interrupted'),
            'interrupted',
          ),
      ...(loss ? [stretch(Math.max(provisional, loss.at), loss, 'provisional')] : []),
    ].filter(({ at }) => at < outcome.at)
    const parent = named(byPath.get(below.at(-2) ?? '')?.label ?? root)
    return {
      kind: 'transaction',
      name,
      parent,
      stretches: outcome.at === NONE ? before : [...before, outcome],
      // The outcome of the top level applies to its children for as long as it spreads.
      end: outcome.at === commitPoint || outcome.at === abortPoint ? end : outcome.at,
    }
  })
}
