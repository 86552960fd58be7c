import { type Checker, type EntityId, programOf } from '../../../simulation/checks/api.ts'

export const willingHost: Checker = {
  id: 'willing-host',
  label: 'only a host that offered is used',
  says: 'With multicast selection, a program starts only on a host that offered to run it.',
  start(context, verdict) {
    /** Each manager's last answer, by program. */
    const said = new Map<EntityId, Map<number, boolean>>()
    context.on('hostOffered', ({ entity, program }) => {
      const answers = said.get(entity) ?? new Map<number, boolean>()
      said.set(entity, answers)
      answers.set(program < 0 ? -program : program, program > 0)
    })
    context.on('programStarted', ({ entity, program, index }) => {
      // Polled hosts make no offers.
      if (programOf(context, entity)?.args.policy === 'polled') return
      verdict.exercised()
      if (said.get(entity)?.get(program)) return
      verdict.broken(
        `${context.nameOf(entity)} started program ${program}, without having offered to.`,
        index,
      )
    })
  },
}
