/** Gives a shell session's groups, jobs and transactions a lane each, as the Timeline gives them a row. */

import type { DeclaredBar } from '../../../../analysis/lesson/declared-bar.ts'
import type { FigurePlan } from '../../../../analysis/lesson/figure-plan.ts'
import type { Item, LessonModel, LessonNode } from '../../../../analysis/lesson/model.ts'
import { byRecord, Intervals } from '../../../../analysis/lesson/sorted.ts'
import { withReason } from '../../../../analysis/lesson/whole-bar.ts'
import { isTrack, runTracks } from '../../../../analysis/timeline/run-tracks.ts'
import { scenarioSession } from '../../../../analysis/timeline/scenario-session.ts'
import { jobTrack, namedGroupTracks } from '../../../../analysis/timeline/session-tracks.ts'
import { untilNext } from '../../../../analysis/timeline/track.ts'
import { countBelow } from '../../../../base/search.ts'
import { NONE, type RecordIndex } from '../../../../simulation/trace/record.ts'

type Row = readonly [name: string, bars: readonly DeclaredBar[]]

function rowsOf(model: LessonModel): Row[] {
  const starts = new Set(runTracks(model).transactions.spans.all.map(({ at }) => at))
  const transactions = model
    .bars()
    .filter(({ kind, stretches }) => kind === 'transaction' && starts.has(stretches[0]?.at ?? NONE))
  const groups = [...namedGroupTracks(model), jobTrack(model)].map(
    ({ name, spans }): Row => [name, spans.all.flatMap(({ declared }) => declared ?? [])],
  )
  return [...groups, ['Transactions', transactions]]
}

/**
 * Each state of a bar is a span of its own. One during which no machine's event is drawn is left out, unless it is the last.
 * A commit would otherwise get a box for each server that acknowledges it.
 */
function spansOn(
  node: LessonNode,
  { name, stretches, end: last, entity = NONE }: DeclaredBar,
  events: readonly RecordIndex[],
  first: RecordIndex,
): Item[] {
  return untilNext(stretches)
    .filter(({ at, end }) => end === NONE || countBelow(events, end) > countBelow(events, at))
    .map(({ at, end: next, tone, phase, words, lastingWords = words }) => {
      const [told = ''] = at < first ? lastingWords : words
      const state = phase ? withReason(phase.word, phase.reason) : told
      const label = node.name === name ? state : `${name} · ${state}`
      const end = Math.max(at, Math.min(next, last))
      return { type: 'span', at, end, node, label, tone, entity, arrivals: [] } as const
    })
    .filter(({ end }) => end >= first)
}

export function sessionInColumns(whole: LessonModel, plan: FigurePlan): LessonModel {
  const model = scenarioSession(whole, plan, false)
  const first = model.trace.firstAt(plan.fromNs)
  const items = model.unfolded.all.filter(({ node }) => !isTrack(node))
  const events = items
    .flatMap(({ at, arrivals }) => [at, ...arrivals.map((each) => each.at)])
    .sort((a, b) => a - b)
  const bars = rowsOf(model).flatMap(([name, all]) => {
    const track = { id: name, name, host: NONE, metre: 0, isTrack: true }
    const node: LessonNode = { ...track, roles: [], statuses: [], rows: [] }
    return all.flatMap((bar) => spansOn(node, bar, events, first))
  })
  const unfolded = new Intervals([...items, ...bars].sort(byRecord))
  const machines = model.lanes.filter((lane) => !isTrack(lane))
  const lanes = [...machines, ...new Set(bars.map(({ node }) => node))]
  return { ...model, lanes, unfolded, items: unfolded, phases: [] }
}
