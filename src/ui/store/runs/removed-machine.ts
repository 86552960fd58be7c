/** Says which of the user's actions keeps a parameter from removing a machine. */
import { actWords } from '../../../analysis/describe-intervention.ts'
import { moment } from '../../../analysis/numbers.ts'
import type { RunSetup } from '../../../trace/setup.ts'
import type { RunView } from '../app-state.ts'

/** Null if no action of the run on screen needs a machine that the refused setup lacks. */
export function removedMachineSentence(shown: RunView, refused: RunSetup): string | null {
  const namesIn = ({ hosts }: RunSetup): string[] => hosts.map(({ name }) => name)
  const removed = namesIn(shown.setup).filter((name) => !namesIn(refused).includes(name))
  for (const action of shown.inputs.interventions) {
    const machine = action.target.split(/[,@./]/).find((name) => removed.includes(name))
    if (!machine) continue
    const words = actWords(shown.trace, action, 'you').replaceAll('**', '')
    return `This value would remove ${machine}, which your action “${words}” at ${moment(action.time)} needs. Undo or remove that action first.`
  }
  return null
}
