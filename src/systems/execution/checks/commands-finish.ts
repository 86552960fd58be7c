import { livenessCheck } from '../../../simulation/checks/api.ts'

export const commandsFinish = livenessCheck({
  id: 'commands-finish',
  label: 'every command gets a result',
  says: 'Every request to run a program succeeds or reports an error to its user.',
  deadlineMs: 30_000,
  track(context, operations) {
    context.on(['change:text', 'change:value'], (at) => {
      const client = context.parentOf(at.entity)
      const variable = context.localName(at.entity)
      if (variable === 'outcome') operations.finish([client])
      if (variable !== 'query' && variable !== 'command') return
      operations.begin([client], at, {
        client,
        what: 'the command',
      })
    })
  },
})
