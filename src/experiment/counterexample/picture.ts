/** The picture of a counterexample: only the messages and the variables that matter. */

import { isOutage } from '../../analysis/lesson/is-outage.ts'
import type { Addition } from '../../analysis/lesson/picture-mode.ts'
import type { Subject } from '../../analysis/lesson/subject.ts'
import { sentMessage } from '../../analysis/protocol/code-trace.ts'
import { changesOf, type Handler } from '../../analysis/protocol/handlers.ts'
import type { Operation } from '../../trace/dependencies.ts'
import { NONE, type RecordIndex } from '../../trace/record.ts'
import type { Context } from '../context.ts'
import type { Failure } from './roots.ts'
import type { Slice } from './slice.ts'
import type { Stop } from './stops.ts'
import type { Suspect } from './suspects.ts'

const MOST_LINKS = 4
const MOST_OPERATIONS = 4
const TONES = { witness: 'loss', excludes: 'strong', other: 'muted' } as const

/** The messages that lead from one suspect to the next. */
function linksFrom(
  { run }: Context,
  slice: Slice,
  suspect: Suspect,
  all: readonly Suspect[],
): RecordIndex[] {
  const links: RecordIndex[] = []
  const readerOf = ({ writes, sends }: Handler): Handler | undefined =>
    [...writes, ...sends]
      .flatMap((effect) => slice.get(effect) ?? [])
      .sort((a, b) => b.weight - a.weight)[0]?.reader
  let handler = suspect.handler
  for (let next = readerOf(handler); next && next.at > handler.at; next = readerOf(handler)) {
    const sent = next.host !== handler.host && sentMessage(run.model.trace, next.message)
    if (sent) links.push(sent.record)
    handler = next
    if (all.some((each) => each.handler === next || each.others.includes(next))) break
  }
  return links.length <= MOST_LINKS ? links : []
}

/** Draws operations as bars: the one that cannot be placed, those that exclude it, and the latest others. */
function operationsOf({ evidence, witness }: Failure): Addition[] {
  const begun = evidence.operations.filter(({ call }) => call.record <= witness)
  const endOf = ({ returned }: Operation): RecordIndex => returned?.record ?? NONE
  const latest = begun.toSorted((a, b) => endOf(b) - endOf(a)).slice(0, MOST_OPERATIONS)
  return begun
    .filter((each) => latest.includes(each) || each.role !== 'other')
    .map((each) => ({
      ...{ at: each.call.record, end: endOf(each), host: each.call.host },
      label: each.role === 'witness' ? `✕ ${each.label}` : each.label,
      tone: TONES[each.role],
    }))
}

export function subjectOf(
  context: Context,
  failure: Failure,
  slice: Slice,
  suspects: readonly Suspect[],
  stops: readonly Stop[],
): Subject {
  const { model } = context.run
  const operations = operationsOf(failure)
  // An operation's bar already shows what the client records, so it replaces the mark.
  const marks = stops.flatMap(({ mark }) =>
    mark && !operations.some(({ at, end }) => at === mark.at || end === mark.at) ? mark : [],
  )
  const drawn = [...new Set(stops.flatMap((stop) => stop.drawn))]
  const begin = Math.min(...drawn, ...stops.map(({ at }) => at))
  const bars = model.unfolded.all.filter(
    ({ type, at, end }) => type === 'span' && at <= failure.witness && end >= begin,
  )
  return {
    mode: 'counterexample',
    labels: drawn.length > 4 ? 'names' : 'values',
    additions: [...operations, ...marks],
    rounds: {
      needed: [
        ...drawn,
        ...operations.map(({ at }) => at),
        ...bars.filter((bar) => isOutage(model.trace, bar)).map(({ at }) => at),
      ],
      wanted: marks.toReversed().map(({ at }) => [at]),
      optional: [
        ...suspects.toReversed().map((each) => linksFrom(context, slice, each, suspects)),
        bars.map(({ at }) => at),
      ].filter((round) => round.length > 0),
    },
  }
}

/** How much a variable matters for each mention. */
const MENTIONS = { invariant: 100, changed: 3, namedLine: 2, executedLine: 0.4 }

/** Ranks the variables for the table. It searches the code, because a variable that is never written is in no slice. */
export function variablesOf(
  { document, run }: Context,
  { evidence }: Failure,
  suspects: readonly Suspect[],
  stops: readonly Stop[],
): string[] {
  const code = document.protocol?.split(/\r\n?|\n/) ?? []
  const known = new Set(
    [...changesOf(run.model.trace).values()].flatMap((each) => [...each.keys()]),
  )
  const weights = new Map<string, number>()
  const add = (names: readonly string[], weight: number): void => {
    for (const name of new Set(names))
      if (known.has(name)) weights.set(name, weight + (weights.get(name) ?? 0))
  }
  const namesIn = (lines: readonly number[]): string[] =>
    lines.flatMap((line) => code[line - 1]?.match(/(?<=\bself\.)\w+/g) ?? [])
  add(
    evidence.variables.map(({ name }) => name),
    MENTIONS.invariant,
  )
  for (const { writes, lines, conditions = [] } of stops) {
    add(
      writes.map(({ variable }) => variable),
      MENTIONS.changed,
    )
    add(namesIn([...lines, ...conditions]), MENTIONS.namedLine)
  }
  for (const { handler } of suspects)
    add(namesIn(handler.lines.split(',').map(Number)), MENTIONS.executedLine)
  return [...weights].sort(([, a], [, b]) => b - a).map(([name]) => name)
}
