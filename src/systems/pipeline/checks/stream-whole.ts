import type { Checker, EntityId, FoldContext } from '../../../simulation/checks/api.ts'

/** The records between two adjacent stages. */
interface Link {
  readonly records: { readonly number: number; readonly sum: number; crashed?: EntityId }[]
  lastTaken: number
  /** The last record taken before the reader crashed; its writer may retransmit up to here. */
  replayUpTo: number
  /** The reader's host, once it has crashed. */
  crashed?: EntityId
  ended: boolean
}

/** The host that crashed with the first of these records, if each of them was in a crash. */
const crashThatLost = (records: Link['records']): EntityId | undefined =>
  records.every(({ crashed }) => crashed !== undefined) ? records[0]?.crashed : undefined

/** By induction over the stages, the output is what a sequential program would produce. */
export const streamWhole: Checker = {
  id: 'stream-whole',
  label: 'every record arrives once, in order',
  says: 'A stage receives each record from the previous stage exactly once and in order, followed by the end of the stream. Buffers are volatile, so this assumes that no stage restarts.',
  start(context, verdict) {
    const stages = new Map<EntityId, number>()
    const links: Link[] = []
    const linkOf = (stage: EntityId, side: 'input' | 'output'): Link => {
      const index = (stages.get(stage) ?? 1) - (side === 'input' ? 1 : 0)
      links[index] ??= { records: [], lastTaken: 0, replayUpTo: 0, ended: index === 0 }
      return links[index]
    }
    const report = (says: string, crashed: EntityId | undefined, because: number): void => {
      if (crashed === undefined) verdict.broken(says, because)
      else
        verdict.assumptionFailed({
          limit: 'stage-restarted',
          says: `${says} ${context.nameOf(crashed)} crashed with records in memory.`,
          because,
        })
    }
    context.on('stageKnown', ({ entity, position }) => stages.set(entity, position))
    context.on('recordPassed', ({ entity, item, digest }) =>
      linkOf(entity, 'output').records.push({ number: item, sum: digest }),
    )
    context.on('crash', ({ entity }) => {
      for (const stage of stages.keys()) {
        if (context.parentOf(stage) !== entity) continue
        const input = linkOf(stage, 'input')
        input.replayUpTo = input.lastTaken
        input.crashed = entity
        for (const record of [...input.records, ...linkOf(stage, 'output').records])
          record.crashed = entity
      }
    })
    watchRestarts(context, stages, report)
    context.on('recordTaken', ({ entity, item, digest, index }) => {
      verdict.exercised()

      const input = linkOf(entity, 'input')
      const [due] = input.records
      const at = input.records.findIndex(({ number }) => number === item)
      const skipped = input.records.splice(0, at + 1).slice(0, -1)
      input.lastTaken = item
      if (at === 0 && due?.sum === digest) return
      const replayedBy = item <= input.replayUpTo ? input.crashed : undefined
      report(
        `${context.nameOf(entity)} took record ${item}; ${due ? `record ${due.number}` : 'nothing'} was next.`,
        at < 0 ? replayedBy : crashThatLost(skipped),
        index,
      )
    })
    context.on('streamEnded', ({ entity, index }) => {
      const { records, ended } = linkOf(entity, 'input')
      linkOf(entity, 'output').ended = true
      const name = context.nameOf(entity)
      if (records.length > 0)
        report(`${name} ended, and ${records.length} were left.`, crashThatLost(records), index)
      else if (!ended) verdict.broken(`${name} ended before the stage that it reads from.`, index)
    })
  },
}

/** Reports the record that a restarted stage had taken and not yet passed on. */
function watchRestarts(
  context: FoldContext,
  stages: ReadonlyMap<EntityId, number>,
  report: (says: string, crashed: EntityId, index: number) => void,
): void {
  const held = new Map<EntityId, number>()
  context.on('recordTaken', ({ entity, item }) => held.set(entity, item))
  context.on('recordPassed', ({ entity }) => held.delete(entity))
  context.on('stageKnown', ({ position, index }) => {
    for (const [stage, record] of held)
      if (stages.get(stage) === position && held.delete(stage))
        report(
          `${context.nameOf(stage)} never passed on record ${record}.`,
          context.parentOf(stage),
          index,
        )
  })
}
