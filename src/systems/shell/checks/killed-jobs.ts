/** A job that `kill` or Ctrl-C has ended does not run on, wherever its programs were at that moment. */

import {
  type Checker,
  type EntityId,
  Faults,
  type RecordIndex,
} from '../../../simulation/checks/api.ts'

interface Kill {
  readonly job: EntityId
  /** A host that the shell's request has not reached may keep a program, as the manual says. */
  readonly toldHosts: Set<EntityId>
}

export const killedJobsEnd: Checker = {
  id: 'killed-jobs-end',
  label: 'a killed job ends',
  says: 'Once a shell has killed a job and reported no error, none of its programs runs on a host that was told.',
  added: true,
  start(context, verdict) {
    const faults = new Faults(context)
    const managers = new Set<EntityId>()
    const jobs = new Map<EntityId, EntityId>()
    const running = new Set<EntityId>()
    /** By command: its shell, and the jobs that it has killed so far. */
    const commands = new Map<number, { readonly shell: EntityId; readonly kills: Kill[] }>()
    const reported: Kill[] = []

    const killsOf = (exchange: EntityId): Kill[] | undefined =>
      [...commands.values()].findLast(({ shell }) => shell === context.parentOf(exchange))?.kills
    const judge = (kills: readonly Kill[], program: EntityId, at: RecordIndex): void => {
      const host = faults.hostOf(program)
      if (kills.some(({ job, toldHosts }) => job === jobs.get(program) && toldHosts.has(host)))
        verdict.broken(`${context.nameOf(program)} runs on, although its job was killed.`, at)
    }

    context.on('processCreated', ({ entity, program }) => {
      if (program === 'task-manager') managers.add(entity)
    })
    context.on('joined', ({ entity, member }) => jobs.set(member, entity))
    context.on('processDestroyed', ({ entity }) => running.delete(entity))
    context.on(['taskBegun', 'guestThawed'], ({ entity, index }) => {
      running.add(entity)
      judge(reported, entity, index)
    })
    context.on('commandBegun', ({ entity, command }) =>
      commands.set(command, { shell: entity, kills: [] }),
    )
    context.on('controlAsked', ({ entity, target, operation }) => {
      if (operation === 'destroy') killsOf(entity)?.push({ job: target, toldHosts: new Set() })
    })
    // After it has asked the kernels to destroy a job, the shell's next requests to the managers are for that job.
    context.on('received', ({ entity, receiver }) => {
      if (managers.has(receiver)) killsOf(entity)?.at(-1)?.toldHosts.add(faults.hostOf(receiver))
    })
    context.on('textShown', ({ command, output }) => {
      if (output.includes('the job may still run')) commands.get(command)?.kills.pop()
    })
    context.on('commandEnded', ({ command, index }) => {
      const { kills = [] } = commands.get(command) ?? {}
      commands.delete(command)
      if (kills.length === 0) return
      verdict.exercised()
      reported.push(...kills)
      for (const program of running) judge(kills, program, index)
    })
  },
}
