/** Compares the Timeline's bars of groups and multicasts with a run's true groups. */

import type { LessonModel } from '../../analysis/lesson/model.ts'
import { recordsOf } from '../../analysis/lesson/records.ts'
import { groupOf } from '../../analysis/sent-to.ts'
import { multicastTrack } from '../../analysis/timeline/group-tracks.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { timelineScenes } from '../../ui/views/timeline/scene.ts'
import { changesOf, isDown, type TrueGroup, type Truth, tablesAt } from './true-groups.ts'

interface DrawnStretch {
  readonly name: string
  readonly at: number
  readonly end: number
  /** What a screen reader hears, without the group's name. */
  readonly label: string
  /** What is written in it. */
  readonly texts: readonly string[]
}

/** The first and the last instant between two changes. */
export interface State {
  readonly time: number
  readonly cursor: number
}

const WIDE = { width: 1000, height: 500 }
const NARROW = { width: 390, height: 400 }

const withoutName = (text: string): string =>
  text.replace(/^(\w+’s )?(job( \d+)? ?)?(“.*”)?( · |$)|^.* · /, '')

/** A narrow bar says only “W3: make”. That claims no members, but it must be the owner and the program of the bar's whole label. */
function isShortName(text: string, label: string): boolean {
  const [, owner, program] = /^(\w+)’s job[ \d]*“([^ ”]+)/.exec(label) ?? []
  return text === `${owner}: ${program}`
}

function stretchesAt(
  model: LessonModel,
  from: number,
  time: number,
  size: typeof WIDE,
): DrawnStretch[] {
  const settings = { tab: 'timeline', timeRange: { from, to: time }, unfolded: [] } as const
  const runs = [{ model, cursor: { time, ordinal: -1 } }]
  const [{ rows, sketch }] = timelineScenes()(runs, size, settings).panels
  const owners = rows
    .filter(({ stack }) => stack?.spans?.some(([{ declared }]) => declared?.kind === 'group'))
    .map(({ name }) => name)
  return sketch.targets.flatMap(({ bar, label, record, box }) => {
    if (!bar || !owners.includes(bar.owner)) return []
    const texts = sketch.shapes.flatMap((shape) => {
      if (!('text' in shape) || shape.text.endsWith('→')) return []
      const [x, y] = shape.at
      const isInside =
        x > box.x + 3 && x < box.x + box.width && Math.abs(y - box.y - box.height / 2) < 1
      return isInside && !isShortName(shape.text, label) ? withoutName(shape.text) : []
    })
    const name = /^(\w+’s )?job /.test(label) ? 'job' : bar.owner
    return { name, at: record, end: bar.end, label: withoutName(label), texts }
  })
}

/** `M1–M3, M5` has four names. */
const namesIn = (list: string): string[] =>
  list.split(', ').flatMap((part) => {
    const [, stem, first, last] = /^(\D+)(\d+)–\1(\d+)$/.exec(part) ?? []
    return stem ? Array.from({ length: +last - +first + 1 }, (_, i) => stem + (+first + i)) : part
  })

const areSame = (a: readonly string[], b: readonly string[]): boolean =>
  a.toSorted().join() === b.toSorted().join()

const clausesOf = (text: string): string[] => text.split(/: |; | \(|\)/).filter(Boolean)

/** A clause of no known form is taken for the list of members. */
function isTrueOf(
  model: LessonModel,
  truth: Truth,
  group: TrueGroup,
  at: number,
  clause: string,
): boolean {
  const { trace } = model
  const [before, after] = [0, 1].map((ns) => trace.firstAt(trace.time(at) + ns))
  const { members, view, gone = [] } = group
  const former = truth(model, before).filter(({ name }) => name === group.name)
  const hasJoined = (name: string): boolean =>
    members.includes(name) && former.some((each) => !each.members.includes(name))
  const hasGone = (name: string): boolean =>
    !members.includes(name) && former.some((each) => each.members.includes(name))
  // The Sandbox's process b1 runs on B.
  const hostOf = (name: string): string => (/^[a-z]/.test(name) ? name[0].toUpperCase() : name)
  const isOff = (name: string): boolean => isDown(model, name, after)
  const crashes = (name: string): boolean =>
    recordsOf(trace, ['crash'], before, after - 1).some(({ host }) => host === hostOf(name))
  const growth = (host: string): number => {
    const [old, present] = [before, after].map((prefix) =>
      tablesAt(model, prefix).filter((each) => each.host === host),
    )
    return present.length - old.length
  }
  const forms: [RegExp, (name: string) => boolean][] = [
    [/^(?:view|ring) (\d+)$/, (number) => +number === view],
    [/^(\d+) (?:machine|member)s?$/, (number) => +number === members.length],
    [/ joins on (.+)$/, (host) => growth(host) > 0],
    [/ leaves on (.+)$/, (host) => growth(host) < 0],
    [/^(.+) joins?$/, hasJoined],
    [/^\+(.+)$/, hasJoined],
    [/^−(.+)$/, hasGone],
    [/^(.+) leaves?$/, (name) => hasGone(name) && !crashes(name)],
    [/^(.+) crash(?:es)?$/, (name) => hasGone(name) && crashes(name)],
    [/^(.+) (?:is|are) down$/, (name) => gone.includes(name) && isOff(name)],
    [/^(.+) ha(?:s|ve) (?:left|restarted)$/, (name) => gone.includes(name) && !isOff(name)],
    [/^(the groups merge)$/, () => truth(model, after).length < truth(model, before).length],
  ]
  for (const [form, holds] of forms) {
    const [, names] = form.exec(clause) ?? []
    if (names) return namesIn(names).every(holds)
  }
  return areSame(namesIn(clause), members)
}

/** Whether a label lists all members, and names those of a view that are gone. */
function isComplete(label: string, { members, gone = [] }: TrueGroup): boolean {
  const clauses = clausesOf(label)
  const absent = clauses.flatMap((each) => /^(.+) (is|are|has|have) /.exec(each)?.[1] ?? [])
  return (
    clauses.some((each) => areSame(namesIn(each), members)) &&
    areSame(absent.flatMap(namesIn), gone)
  )
}

/** The state that begins at `time` is drawn alone on a laptop, and after the whole past on a phone. */
function stateProblems(model: LessonModel, truth: Truth, time: number, cursor: number): string[] {
  const { trace } = model
  const prefix = trace.firstAt(time + 1)
  const groups = truth(model, prefix)
  const wide = stretchesAt(model, time, cursor, WIDE)
  const present = wide.filter(({ at, end }) => at < prefix && end >= prefix)
  const [drawn, expected] = [present, groups].map((all) => all.map(({ name }) => name))
  if (!areSame(drawn, expected)) return [`the bars are [${drawn}], and the groups [${expected}]`]
  const unlisted = groups.filter(
    (group) =>
      !present.some(
        ({ name, texts }) => name === group.name && texts.some((text) => isComplete(text, group)),
      ),
  )
  const falseTexts = [...present, ...stretchesAt(model, 0, cursor, NARROW)].flatMap(
    ({ name, at, label, texts }) => {
      const candidates = truth(model, trace.firstAt(trace.time(at) + 1)).filter(
        (group) => group.name === name,
      )
      return [label, ...texts].filter(
        (text) =>
          !candidates.some((group) =>
            clausesOf(text).every((clause) => isTrueOf(model, truth, group, at, clause)),
          ),
      )
    },
  )
  return [
    ...unlisted.map(({ name, members }) => `no bar of ${name} lists ${members.join(', ')}`),
    ...falseTexts.map((text) => `“${text}” is false`),
  ]
}

/** A multicast misses only members, and every member at which its frame is lost. */
function multicastProblems(model: LessonModel, truth: Truth): string[] {
  const { trace } = model
  const { spans, lookOf } = multicastTrack(model)
  return spans.all.flatMap((span) => {
    const { label, forms = [] } = lookOf(span, NONE)
    const frame = trace.entity(span.at)
    const to = groupOf(trace, frame)
    const groups = truth(model, span.at).filter(({ address = to }) => to === NONE || address === to)
    if (to === NONE && groups.length === 0) return []
    const members = groups[0]
      ? groups.flatMap(({ hosts }) => hosts)
      : tablesAt(model, span.at).flatMap(({ group, host }) => (group === to ? host : []))
    const lost = trace.recordsOf(frame).flatMap((at) => {
      const record = trace.read(at)
      return record.type === 'lost' && record.receiver >= 0 ? trace.nameOf(record.receiver) : []
    })
    return [label, ...forms].flatMap((text) => {
      const [missed, outsiders] = [/misses ([^;]+)/, /; ([^;]+) (?:is|are) not/].map(
        (form) => form.exec(text)?.slice(1).flatMap(namesIn) ?? [],
      )
      const isTrue =
        !outsiders.some((name) => members.includes(name)) &&
        missed.every((name) => members.includes(name)) &&
        lost.every((name) => missed.includes(name) || !members.includes(name))
      return isTrue ? [] : `“${text}” at ${trace.time(span.at)} ns, with the members ${members}`
    })
  })
}

/** `choose` may take a sample of the run's states. */
export function groupProblems(
  model: LessonModel,
  truth: Truth,
  choose: (all: State[]) => State[] = (all) => all,
): string[] {
  const { trace } = model
  const times = [...new Set(changesOf(model).map(({ time }) => time))]
  const states = times
    .map((time, i) => ({ time, cursor: (times[i + 1] ?? trace.time(trace.length - 1)) - 1 }))
    .filter(({ time, cursor }) => cursor > time)
  return [
    ...choose(states).flatMap(({ time, cursor }) =>
      stateProblems(model, truth, time, cursor).map((problem) => `${problem} at ${time} ns`),
    ),
    ...multicastProblems(model, truth),
  ]
}
