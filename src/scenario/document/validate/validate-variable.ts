/** Checks the variable that a question is about. A misspelt one would be read as `none` in every run. */

import { nearest } from '../../../base/nearest.ts'
import type { ScenarioDocument } from '../document.ts'
import { quoteValue } from '../refusal.ts'
import { variablesOf } from '../script/script-contents.ts'
import { identityProblem } from './identities.ts'

/** Null for a built-in program, whose variables only its run reveals. */
function namesIn({ protocol, processes }: ScenarioDocument, owner: string): string[] | null {
  if (protocol !== undefined) return protocol.match(/(?<=\.)[\p{L}_][\p{L}\d_]*/gu) ?? []
  const process = owner.slice(owner.indexOf('.') + 1)
  const parts = processes.filter(({ name }) => process.startsWith(name))
  if (parts.length === 0 || parts.some(({ program }) => program !== 'script')) return null
  return parts.flatMap(({ args }) => variablesOf(args?.do, 'filled'))
}

export function variableProblem(document: ScenarioDocument, variable: string): string | null {
  const [owner = '', name] = variable.split('/')
  const isProtocol = document.protocol !== undefined
  if (!name || owner.includes('.') === isProtocol)
    return `write it as ${isProtocol ? 'machine' : 'machine.process'}/variable, not ${quoteValue(variable)}`
  const problem = identityProblem(document, variable)
  const names = namesIn(document, owner)
  if (problem || !names || names.includes(name)) return problem
  return `${owner} has no variable ${quoteValue(name)}${nearest(name, names)}`
}
