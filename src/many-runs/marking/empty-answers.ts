/** Answers that repair nothing, with which a new exercise is tried. */
import { loadProtocol } from '../../simulation/protocol/load.ts'
import type { Locks } from '../../simulation/protocol/model.ts'
import {
  type FunctionDefinition,
  type Module,
  type Node,
  walk,
} from '../../simulation/python/syntax.ts'

export interface EmptyAnswer {
  /** Completes “An answer that …”. */
  readonly does: string
  readonly code: string
}

const CONSTANTS_TRIED = 5

/** Begins each of these methods, which are in the order of the source, with the given statements. */
function withFirst(
  code: string,
  methods: readonly FunctionDefinition[],
  statements: string,
): string {
  return methods.reduceRight((text, { body: [first] }) => {
    if (!first) return text
    const before = text.slice(text.lastIndexOf('\n', first.from - 1) + 1, first.from)
    const separator = before.trim() === '' ? `\n${before}` : '; '
    return text.slice(0, first.from) + statements + separator + text.slice(first.from)
  }, code)
}

/** The attributes and constants in the functions outside the classes, which include the invariants. */
function observedIn({ body }: Module): { attributes: Set<string>; constants: Set<string> } {
  const [attributes, constants] = [new Set<string>(), new Set(['True'])]
  const visit = (node: Node): void => {
    if (node.kind === 'attribute') attributes.add(node.name)
    if (node.kind === 'constant' && node.value && node.value !== true)
      constants.add(JSON.stringify(node.value))
  }
  for (const each of body) if (each.kind === 'def' || each.kind === 'assign') walk(each, visit)
  return { attributes, constants }
}

export function emptyAnswers({ starter, locked = [] }: Locks): EmptyAnswer[] {
  const { module } = loadProtocol({ protocol: starter })
  const open = module.body.flatMap((each) =>
    each.kind === 'class' && !locked.includes(each.name)
      ? { name: each.name, methods: each.body.filter((member) => member.kind === 'def') }
      : [],
  )
  const acting = (methods: readonly FunctionDefinition[]): FunctionDefinition[] =>
    methods.filter(({ name }) => name === 'start' || name.startsWith('on_'))
  const methods = open.flatMap((each) => each.methods)
  const { attributes, constants } = observedIn(module)
  const reported = new Set<string>()
  for (const method of methods)
    walk(method, (node) => {
      for (const target of node.kind === 'assign' ? node.targets : [])
        if (target.kind === 'attribute' && attributes.has(target.name)) reported.add(target.name)
    })
  const claims = reported.size === 0 ? [] : [...constants].slice(0, CONSTANTS_TRIED)
  return [
    { does: 'does nothing', code: withFirst(starter, acting(methods), 'return') },
    ...(open.length > 1 ? open : []).map((each) => ({
      does: `does nothing in ${each.name}`,
      code: withFirst(starter, acting(each.methods), 'return'),
    })),
    ...claims.map((value) => {
      const assignment = `${[...reported].map((name) => `self.${name} = `).join('')}${value}`
      return {
        does: `only sets ${assignment}`,
        code: withFirst(starter, acting(methods), `${assignment}; return`),
      }
    }),
  ]
}
