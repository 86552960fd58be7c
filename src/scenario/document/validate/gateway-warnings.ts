/** A machine on two networks forwards nothing by itself, which is easy to overlook. */
import type { Warning } from '../../../simulation/trace/setup.ts'
import { bindDocument } from '../binding/bind.ts'
import type { ScenarioDocument } from '../document.ts'
import type { Values } from '../parameters.ts'

export function gatewayWarnings(document: ScenarioDocument, parameters?: Values): Warning[] {
  const result = document.networks && bindDocument(document, parameters)
  if (!result?.ok) return []
  const { hosts, processes, networks = [] } = result.bound
  const attached = networks.flatMap(({ attach }) => attach.map(({ host }) => host))
  return hosts
    .filter(({ name }) => attached.includes(name) && !processes.some(({ host }) => host === name))
    .map(({ name, part }) => ({
      place: `hosts "${part}"`,
      says: `${name} is on several networks but runs no program, so it forwards nothing between them. Give it a process with "program": "learning-bridge".`,
    }))
}
