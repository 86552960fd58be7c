/** A migration inside the command that asks for it, and inside the job that moves. */
import type { LessonModel, LessonRecord, Trace } from '../../../../analysis/api.ts'
import { cached, count, hostName, NONE, recordsOf, roughLength } from '../../../../analysis/api.ts'
import { barOn } from '../../../../analysis/inside/chart.ts'
import type { Clause } from '../../../../analysis/inside/clauses.ts'
import type { Item } from '../../../../analysis/lesson/model.ts'
import { commandOf } from '../work.ts'
import type { Extent } from './shared.ts'

export interface Migration {
  /** The record of the process on the source that copies the program. */
  readonly begun: LessonRecord<'migrationBegun'>
  readonly destination: string
  /** When that process ends it or its machine crashes, or NONE. */
  readonly end: number
  readonly frozen: LessonRecord<'guestFrozen'> | undefined
  /** On the destination, or on the source if the program stays. */
  readonly thawed: LessonRecord<'guestThawed'> | undefined
  /** The command that asks for it, and that of the program. */
  readonly commands: readonly number[]
}

const migrationsOf = cached((trace: Trace) =>
  recordsOf(trace, ['migrationBegun']).map((begun): Migration => {
    const { entity, host, index } = begun
    const end =
      recordsOf(trace, ['migrationEnded', 'crash'], index).find((each) =>
        each.type === 'crash' ? each.host === host : each.entity === entity,
      )?.index ?? NONE
    const frozen = recordsOf(trace, ['guestFrozen'], index, end).find((each) => each.host === host)
    const thawed = recordsOf(trace, ['guestThawed'], index).find((each) =>
      frozen
        ? each.index > frozen.index && each.digest === frozen.digest
        : each.index < end && each.host === host,
    )
    const commands = [begun, frozen ?? thawed].flatMap((each) =>
      each ? commandOf(trace, each.entity, each.index) : [],
    )
    return { begun, destination: hostName(trace, begun.destination), end, frozen, thawed, commands }
  }),
)

export const migrationsIn = (trace: Trace, command: number): Migration[] =>
  migrationsOf(trace).filter(({ commands }) => commands.includes(command))

/** Without a round that has nothing to copy. Round 0 copies what is left at the freeze. */
function roundsOf(trace: Trace, { begun, end }: Migration) {
  const records = recordsOf(trace, ['roundBegun', 'roundEnded'], begun.index, end).filter(
    ({ entity }) => entity === begun.entity,
  )
  return records.flatMap(({ type, index: at, round, pages }, i) =>
    type === 'roundBegun' && pages > 0
      ? { at, end: records[i + 1]?.index ?? end, round, pages: count(pages, 'page') }
      : [],
  )
}

/** The rounds stand on the destination's row, because the program's bar fills that of the source. */
export function migrationBars(model: LessonModel, migration: Migration): Item[] {
  const { trace, cards, outages } = model
  const { begun, destination, end, frozen, thawed } = migration
  const bar = (host: string, from: number, to: number, forms: string[], tone: Item['tone']) =>
    cards
      .filter(({ id }) => id === host)
      .map((node) => {
        const crash = outages.find((each) => each.host === node.host && each.at > from)?.at ?? NONE
        return { ...barOn(model, node, [from, Math.min(to, crash)], forms[0] ?? '', tone), forms }
      })
  return [
    ...roundsOf(trace, migration).flatMap(({ at, end: to, round, pages }) => {
      const name = round > 0 ? `round ${round}` : 'the rest'
      return bar(destination, at, to, [`${name}: ${pages}`, name], 'request')
    }),
    ...(frozen ? bar(begun.host, frozen.index, thawed?.index ?? end, ['frozen'], 'pending') : []),
  ]
}

/** The programs on the two machines, and their groups. Those of another command have its topic. */
export function programsBeside(
  { unfolded, topics }: LessonModel,
  { begun, destination }: Migration,
  [first, last]: Extent,
): Item[] {
  const bars = unfolded
    .overlapping(first, last + 1, NONE)
    .filter(({ type, at, power }) => type === 'span' && !power && topics.has(at))
  const programs = bars.filter(({ node }) => node.id === begun.host || node.id === destination)
  const jobs = new Set(programs.map(({ at }) => topics.get(at)?.[0]))
  const groups = bars.filter(
    ({ node, at }) => node.name === 'Group' && jobs.has(topics.get(at)?.[0]),
  )
  return [...programs, ...groups]
}

export function migrationClauses(trace: Trace, migration: Migration): Clause[] {
  const { begun, destination, end, frozen, thawed } = migration
  const { host, entity } = begun
  const told = (at: number, text: string): Clause => ({ at, host, say: () => text })
  return [
    ...roundsOf(trace, migration).map(({ at, round, pages }) =>
      told(
        at,
        round > 0
          ? `In round ${round}, ${host} copies ${pages} to ${destination}, while the program keeps running.`
          : `${host} copies the last ${pages}.`,
      ),
    ),
    ...(trace.notes?.work.decisions ?? [])
      .filter(({ process }) => process === entity)
      .map(({ at, act, reason }) => told(at, `${host} ${act}, because ${reason}.`)),
    ...recordsOf(trace, ['stateTaken'], begun.index, end)
      .filter((each) => each.entity === frozen?.entity)
      .map(({ index }) =>
        told(index, `${host} collects the program’s kernel state for ${destination}.`),
      ),
    ...(frozen && thawed
      ? [
          told(
            thawed.index,
            `${thawed.host} resumes the program, which has been frozen for ${roughLength(thawed.time - frozen.time)}.`,
          ),
        ]
      : []),
  ]
}
