import { type Checker, foreignContext } from '../../../simulation/checks/api.ts'

export const userContext: Checker = {
  id: 'user-context',
  label: 'the program uses its user’s environment',
  says: 'On any host, a program uses its own user’s name server, open files, terminal and user ID.',
  start(context, verdict) {
    foreignContext(context, {
      used: ({ program, foreign, what, index }) => {
        verdict.exercised()
        if (!foreign) return
        verdict.broken(
          `The program on ${context.nameOf(context.parentOf(program))} ${what}.`,
          index,
        )
      },
    })
  },
}
