/** Warns of the requests of scripts that their receiver's program always refuses. */

import type { ProcessSpec } from '../../simulation/kernel/process/process.ts'
import { SCRIPT_REQUESTS, type ScriptRequest, type Target } from '../../simulation/trace/script.ts'
import type { Warning } from '../../simulation/trace/setup.ts'
import type { BoundScenario } from '../document/binding/bound.ts'
import { describePath } from '../document/loading/plain.ts'
import { either } from '../document/refusal.ts'
import { type Operation, operationsOf } from '../document/script/script-operations.ts'
import type { Machines } from './build-machines.ts'

interface RequestFields {
  readonly to?: Target
  readonly at?: Target
  readonly label?: string
}

const quoted = (words: readonly string[]): string => either(words.map((word) => `“${word}”`))

function refusalOf(
  { name, program, served }: ProcessSpec,
  hasDisk: boolean,
  request: ScriptRequest,
  label: string | undefined,
): string | null {
  if (!served) return null
  const { requests, needsDisk, labels } = served
  const receiver = `The process ${name} runs ${program}`
  if (needsDisk && !hasDisk)
    return `${receiver}, which stops without a disk. Give its machine "disk": { "preset": "arm" }.`
  if (requests.includes(request))
    return label === undefined || !labels || labels.names.includes(label)
      ? null
      : `${receiver}, which refuses the label “${label}”. Use ${either(labels.names)}; its argument ${labels.argument} sets how many there are.`
  if (request !== 'send')
    return `${receiver}, which refuses a script’s transactions. Give it the program transaction-server.`
  const others = requests.length > 0 ? `use ${quoted(requests)}, or ` : ''
  return `${receiver}, which refuses every “send” of a script. Instead ${others}give it a script with “receive” and “reply”.`
}

/** A receiver that is known only during the run, such as a variable or a group, is not judged. */
function warningOf({ op, path }: Operation, bound: BoundScenario, room: Machines): Warning[] {
  const request = SCRIPT_REQUESTS.find((each) => each in op)
  if (!request) return []
  const { to, at = to, label } = Reflect.get(op, request) as RequestFields
  const [host = '', name] = at && 'process' in at ? at.process.split('.') : []
  const kernel = room.kernelOf.get(host)
  const receiver = kernel?.bootProcesses.find((each) => each.name === name)
  const says = kernel && receiver && refusalOf(receiver, kernel.disks.length > 0, request, label)
  if (!says) return []
  const script = bound.processes[Number(path[1])]?.part
  return [
    { place: `processes "${script}": ${describePath({}, [...path.slice(2), request])}`, says },
  ]
}

/** Each mistake is reported once, at its first request. */
export function refusedRequests(bound: BoundScenario, room: Machines): Warning[] {
  const all = operationsOf(bound).flatMap((operation) => warningOf(operation, bound, room))
  return all.filter((each) => each === all.find(({ says }) => says === each.says))
}
