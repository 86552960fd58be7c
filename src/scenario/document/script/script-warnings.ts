/** Likely mistakes in the scripts of a valid document. They never keep it from loading. */

import { nearest } from '../../../base/nearest.ts'
import { parseExpression } from '../../../simulation/trace/expression/parse.ts'
import type { Expression } from '../../../simulation/trace/expression/syntax.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import type { Warning } from '../../../simulation/trace/setup.ts'
import type { ScenarioDocument } from '../document.ts'
import { describePath } from '../loading/plain.ts'
import { either } from '../refusal.ts'
import { expressionProblems } from '../validate/expression-warnings.ts'
import { changedConstants, type Finding } from './script-constants.ts'
import type { Site } from './script-expressions.ts'
import { type Operation, ownSites, receives, takes } from './script-operations.ts'
import { operandExpression, ScriptTypes } from './script-types.ts'
import { atomsWithMark } from './value-type.ts'

interface Subject {
  readonly document: ScenarioDocument
  readonly types: ScriptTypes
  readonly faults: readonly Intervention[]
}

/** `faults` are those that the user added to the run. */
export function scriptWarnings(
  document: ScenarioDocument,
  faults: readonly Intervention[] = [],
): readonly Warning[] {
  const types = new ScriptTypes(document)
  const subject = { document, types, faults }
  const rules = [
    inExpressions,
    changedConstants,
    deadHandlers,
    unheardPost,
    unheardSend,
    uselessSave,
    missingBars,
  ]
  const findings = [
    ...types.operations.flatMap((each) => rules.flatMap((rule) => rule(subject, each))),
    ...inObservers(subject),
  ]
  const warnings = findings.map(([path, says]) => ({ place: describePath(document, path), says }))
  return [...new Map(warnings.map((each) => [each.place + each.says, each])).values()]
}

function inExpressions({ document, types }: Subject, operation: Operation): readonly Finding[] {
  const { op, path } = operation
  const check = (at: Site['path'], node: Expression): Finding[] => {
    const isCondition = at.at(-1) === 'when' || at.at(-1) === 'while'
    return expressionProblems(document, types, node, operation, isCondition).map((says) => [
      at,
      says,
    ])
  }
  const found = ownSites(operation).flatMap((site) =>
    site.reads.flatMap((node) => check(site.path, node)),
  )
  const condition = 'when' in op ? op.when : 'while' in op ? op.while : ''
  if (typeof condition === 'string' || !['=', '!='].includes(condition.is)) return found
  const [left, right] = [condition, condition.value].map(operandExpression)
  if (!left || right?.type !== 'literal') return found
  const comparison = { type: 'binary', at: 0, operator: '==', left, right } as const
  return [...found, ...check([...path, 'when' in op ? 'when' : 'while'], comparison)]
}

function inObservers({ document, types }: Subject): readonly Finding[] {
  const scope = { script: null, handler: null }
  return (['assertions', 'metrics'] as const).flatMap((section) =>
    (document[section] ?? []).flatMap((item, i) =>
      Object.entries(item).flatMap(([key, source]) =>
        ['always', 'eventually', 'value', 'when'].includes(key)
          ? expressionProblems(
              document,
              types,
              parseExpression(source),
              scope,
              key !== 'value',
            ).map((says): Finding => [[section, i, key], says])
          : [],
      ),
    ),
  )
}

function deadHandlers({ types }: Subject, { op, path }: Operation): readonly Finding[] {
  const posted = [...types.posters.keys()]
  return Object.keys(('take' in op && op.on) || {})
    .filter((name) => !posted.includes(name))
    .map((name) => [
      [...path, 'on'],
      `No script posts “${name}”, so this handler never runs${nearest(name, posted)}.`,
    ])
}

function unheardPost({ document, types }: Subject, operation: Operation): readonly Finding[] {
  const { op, path, script } = operation
  if (!('post' in op)) return []
  const { message, to } = op.post
  const node = parseExpression(to)
  const type = types.of(node, operation)
  const found = (says: string): Finding[] => [[[...path, 'post', 'to'], says]]
  if (to.trim() === 'self') return found(`${message} goes nowhere: a post skips its sender.`)
  const isGroup = atomsWithMark(type, "'").length > 0 && atomsWithMark(type, '@').length === 0
  const receivers = isGroup
    ? types.scripts.filter((name) => types.has(name, (each) => 'joinGroup' in each.op))
    : types.scriptsIn(type)
  if (isGroup && receivers.length === 0)
    return found(`${message} goes to a group that no script joins. Members must run “joinGroup”.`)
  const others = receivers.filter((name) => name !== script || hasCopies(document, script))
  const deaf = others.filter((name) => !types.has(name, takes))
  // A variable may never hold some of these scripts, but a plain name such as `peers` reaches them all.
  const reachesAll =
    node.type === 'name' && node.name !== 'sender' && !types.stored.has(`${script}.${node.name}`)
  const missed = deaf.filter(
    (name) => deaf.length === others.length || (reachesAll && types.has(name, receives)),
  )
  if (missed.length === 0) return []
  return found(
    `${message} is posted to ${either(missed)}, which has no “take”. Only “take” gets a posted message; “receive” gets only a “send”.`,
  )
}

function hasCopies({ processes, hosts }: ScenarioDocument, script: string): boolean {
  const parts = processes.filter(({ name }) => name === script)
  const isRepeated = ({ host, count }: (typeof parts)[number]): boolean =>
    count !== undefined ||
    typeof host !== 'string' ||
    hosts.some((each) => each.name === host && each.count !== undefined)
  return parts.length > 1 || parts.some(isRepeated)
}

/** A program of the library joins only a group that its arguments name. */
function isEmptyGroup(document: ScenarioDocument, types: ScriptTypes, name: string): boolean {
  const isGivenTo = ({ program, args = {} }: ScenarioDocument['processes'][number]): boolean =>
    program !== 'script' && JSON.stringify(args).includes(JSON.stringify(name))
  return (
    !!document.groups?.some((group) => group.name === name) &&
    !document.processes.some(isGivenTo) &&
    !types.operations.some(({ op }) => 'joinGroup' in op)
  )
}

function unheardSend({ document, types }: Subject, operation: Operation): readonly Finding[] {
  const { op, path } = operation
  const to = 'send' in op ? op.send.to : 'forward' in op ? op.forward.to : null
  if (!to) return []
  const node = operandExpression(to)
  const type = node && types.of(node, operation)
  const process = typeof to === 'object' && 'process' in to ? to.process : to
  const named = typeof process === 'string' ? process.split('.').at(-1) : ''
  if (named && isEmptyGroup(document, types, named))
    return [
      [path, 'The request goes to a group that no script joins. Members must run “joinGroup”.'],
    ]
  const receivers =
    type && atomsWithMark(type, '@').length > 0 && !type.atoms.includes('unknown')
      ? types.scriptsIn(type)
      : types.scripts.filter((name) => name === named)
  if (receivers.length === 0 || receivers.some((name) => types.has(name, receives))) return []
  const says = `The request goes to ${either(receivers)}, which has no “receive”, so the sender gets no reply. “take” gets only a “post”.`
  return [[path, says]]
}

function uselessSave(
  { document, types, faults }: Subject,
  operation: Operation,
): readonly Finding[] {
  const { op, path, script } = operation
  if (!('save' in op) || document.processes[Number(path[1])]?.restarts !== undefined) return []
  const {
    interventions = [],
    challenges = [],
    suggestions = [],
    predictions,
    story,
    cuts,
  } = document
  const planned = [
    ...faults,
    ...interventions,
    ...predictions.flatMap((each) => each.interventions ?? []),
    ...suggestions,
    ...story.flatMap((step) => step.suggestions ?? []),
    ...(cuts ? [cuts] : []),
  ]
  const reboots =
    challenges.some(({ budget }) => budget.actions.includes('reboot')) ||
    planned.some(
      (each) =>
        'target' in each &&
        (each.action === 'reboot' || 'restartMs' in each) &&
        (typeof each.target !== 'string' || types.scriptsNamed(each.target).includes(script)),
    )
  const says = `The script ${script} saves variables, but does not start again when its machine reboots. Add "restarts": true to the process.`
  return reboots ? [[path.slice(0, 2), says]] : []
}

function missingBars({ types }: Subject, { op, path, script }: Operation): readonly Finding[] {
  if (!('show' in op)) return []
  const { status, bars = [] } = op.show
  const type = types.stored.get(`${script}.${status}`)
  if (!type || type.atoms.some((atom) => !atom.startsWith("'"))) return []
  const texts = atomsWithMark(type, "'")
  return bars
    .filter((bar) => !texts.includes(bar))
    .map((bar) => [
      [...path, 'show', 'bars'],
      `“${status}” is never '${bar}'${nearest(bar, texts)}.`,
    ])
}
