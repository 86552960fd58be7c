/** Lists the operations of all scripts in a loaded document, nested ones included. */
import type { ScriptOp } from '../../../simulation/trace/script.ts'
import { type Site, sitesOf } from './script-expressions.ts'

/** Where an expression is read. Assertions and metrics are in no script. */
export interface Context {
  /** The name of the process in the document. */
  readonly script: string | null
  /** The message being handled, where that is certain. */
  readonly handler: string | null
}

export interface Operation extends Context {
  readonly op: ScriptOp
  readonly script: string
  /** From the document's root. */
  readonly path: Site['path']
}

export const receives = ({ op }: Operation): boolean =>
  'receive' in op || 'receiveWithSegment' in op
export const takes = ({ op }: Operation): boolean => 'take' in op

interface Processes {
  readonly processes: readonly {
    readonly name: string
    readonly program: string
    readonly args?: Readonly<Record<string, unknown>>
  }[]
}

/** The scenario may be a document, or bound to its parameters. */
export function operationsOf({ processes }: Processes): readonly Operation[] {
  return processes.flatMap(({ name, program, args }, i) =>
    program === 'script' ? flatten(args?.do, name, ['processes', i, 'args', 'do'], null) : [],
  )
}

function flatten(
  list: unknown,
  script: string,
  above: Site['path'],
  handler: string | null,
): Operation[] {
  return ((list ?? []) as readonly ScriptOp[]).flatMap((op, i) => {
    const path = [...above, i]
    const bodies = Object.entries(op).flatMap(([key, body]) =>
      ['do', 'else', 'timeout'].includes(key) ? flatten(body, script, [...path, key], handler) : [],
    )
    const repeated = 'repeat' in op ? op.repeat.do : []
    const handlers = Object.entries(('take' in op && op.on) || {}).flatMap(([name, body]) => {
      const inner = flatten(body, script, [...path, 'on', name], name)
      // A wait inside the handler replaces the message.
      if (!inner.some((each) => takes(each) || receives(each))) return inner
      return inner.map((each) => (each.handler === name ? { ...each, handler: null } : each))
    })
    return [
      { op, script, path, handler },
      ...bodies,
      ...flatten(repeated, script, [...path, 'repeat', 'do'], handler),
      ...handlers,
    ]
  })
}

/** The expressions of this operation, without those of the operations inside it. */
export function ownSites({ op, path }: Operation): readonly Site[] {
  const repeat = 'repeat' in op && { times: op.repeat.times }
  return sitesOf({ ...op, repeat, do: null, else: null, on: null, timeout: null }, path)
}
