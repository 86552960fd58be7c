import { type Checker, Faults, Migrants, NONE } from '../../../simulation/checks/api.ts'

export const programKept: Checker = {
  id: 'program-kept',
  label: 'the program survives the migration',
  says: 'After a migration one copy of the program runs, unless the source crashes before the handover or the destination fails during or after it.',
  start(context, verdict) {
    const migrants = new Migrants(context)
    const faults = new Faults(context)
    const lostWith = (copy: number, limit: string): void =>
      verdict.assumptionFailed({
        limit,
        says: `${context.nameOf(faults.hostOf(copy))} crashed with the only usable copy of the program. Migration is not replication.`,
      })
    context.on('processDestroyed', ({ entity, reason }) => {
      const program = migrants.of(entity)
      // A frozen program may still resume from a handover that is in transit.
      if (reason !== 'crash' || program?.copies.at(-1) !== entity || program.frozen) return
      lostWith(entity, program.copies.length > 1 ? 'destination-crashed' : 'source-crashed')
    })
    const judged = new Set<number>()
    context.on('migrationEnded', ({ entity, index }) => {
      verdict.exercised()
      const program = migrants.of(entity)
      // Another mover may have frozen it meanwhile, for its way back.
      if (!program?.frozen || program.mover !== entity) return
      judged.add(entity)
      const discards = (limit: string, event: string): void =>
        verdict.assumptionFailed({
          limit,
          says: `${event} before it confirmed the handover. The program may have run there, so the source discards its copy.`,
          because: index,
        })
      const { taker, frozenNs, copies } = program
      const source = copies.at(-1) ?? NONE
      if (faults.isDown(taker, frozenNs))
        discards('destination-crashed', `${context.nameOf(faults.hostOf(taker))} crashed`)
      else if (faults.terminated.has(taker))
        discards('process-gone', `${context.nameOf(taker)} was terminated`)
      else if (faults.terminated.has(source))
        verdict.assumptionFailed({
          limit: 'program-lost',
          says: `${context.nameOf(source)}, a process of the program, was terminated.`,
          because: index,
        })
      else verdict.broken(`${context.nameOf(entity)} ended the migration, and no copy runs.`, index)
    })
    return () => {
      for (const { frozen, frozenNs, mover } of migrants.all) {
        if (!frozen || judged.has(mover)) continue
        if (faults.isDown(mover, frozenNs)) lostWith(mover, 'source-crashed')
        else if (faults.wasKilled(mover))
          verdict.assumptionFailed({
            limit: 'mover-gone',
            says: `${context.nameOf(mover)} was terminated and left the program frozen.`,
          })
      }
    }
  },
}
