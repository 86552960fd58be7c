import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { MadeFiles } from './made-files.ts'

const PROGRAM = 'virtual-processor'

/** Judges what actually runs, not the master's view of it. */
export const virtualProcessors: Checker = {
  id: 'virtual-processors',
  label: 'no more jobs than processors',
  says: 'No more jobs run than there are virtual processors, and each runs on one machine at a time.',
  start(context, verdict) {
    const files = new MadeFiles(context)
    let most = 0
    const running = new Map<EntityId, number>()
    const builderOf = (operation: EntityId) => context.parentOf(operation)
    const hostOf = (operation: EntityId) => context.parentOf(builderOf(operation))
    const end = (isGone: (operation: EntityId) => boolean): void => {
      for (const operation of [...running.keys()]) if (isGone(operation)) running.delete(operation)
    }
    context.on('processCreated', ({ program }) => {
      if (program === PROGRAM) most++
    })
    context.on('crash', ({ entity }) => end((each) => hostOf(each) === entity))
    context.on('processDestroyed', ({ entity }) => end((each) => builderOf(each) === entity))
    /** Jobs that keep running after a failure detector gave up on them. */
    const orphans = new Set<EntityId>()
    context.on(['jobLost', 'hostSuspected'], ({ file }) => {
      for (const [job, target] of running) if (target === file) orphans.add(job)
    })
    const report = (says: string, orphan: EntityId | undefined, because: number): void => {
      if (orphan === undefined) verdict.broken(says, because)
      else
        verdict.assumptionFailed({
          limit: 'orphaned-job',
          says: `${says} Make had lost contact with a running job on ${context.nameOf(hostOf(orphan))} and assumed that it had failed.`,
          because,
        })
    }
    context.on('jobClose', ({ entity }) => void running.delete(entity))
    context.on('jobOpen', ({ entity, file, index }) => {
      verdict.exercised()
      const other = [...running].find(([, target]) => target === file)?.[0]
      running.set(entity, file)
      const lost = [...running.keys()].filter((job) => orphans.has(job))
      if (other !== undefined) {
        const [one, two] = [hostOf(other), hostOf(entity)].map((each) => context.nameOf(each))
        report(
          `${two} started ${files.name(file)} while ${one} was building it.`,
          orphans.has(other) ? other : undefined,
          index,
        )
      } else if (most > 0 && running.size > most)
        report(
          `${running.size} jobs run on ${most} virtual processors.`,
          running.size - lost.length <= most ? lost[0] : undefined,
          index,
        )
    })
  },
}
