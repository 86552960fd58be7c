/** `@observer(Class)`: a function that sees the whole system after each handler, crash and lost message of a node, and says what has become of the work. */
import { PythonError } from '../python/errors.ts'
import { deepCopy } from '../python/operations.ts'
import { HostObject, Instance, type Keywords, List, type Value } from '../python/values.ts'
import type { Machine } from './machine.ts'
import { DeliveryDict, dictOf, fieldsDict } from './message-dicts.ts'
import type { Handled } from './operation-ledger.ts'

export const EVENT_FIELDS = 'handler sender receiver fields asked before sent recorded'.split(' ')

/** The node as it is now, which later handlers do not change. */
export function copyOfNode(machine: Machine): Instance {
  const copy = new Instance(machine.id.kind.cls)
  Object.assign(copy, { host: machine, identity: machine.id })
  for (const [name, value] of machine.state.fields) {
    try {
      copy.fields.set(name, deepCopy(value))
    } catch (error) {
      // Some values cannot be copied. An observer that reads this variable gets an error.
      if (!(error instanceof PythonError)) throw error
    }
  }
  return copy
}

/** An observer's second argument. */
export class NodeEvent extends HostObject {
  readonly typeName = 'event'
  readonly handled: Handled
  /** Null at a boot, where the node stands for itself. */
  before: Instance | null = null
  /** The entries that the handler has added to each history. */
  readonly recorded = new Map<string, Value[]>()

  constructor(handled: Handled) {
    super()
    this.handled = handled
  }

  private get arguments(): Keywords | null {
    const { machine, asked } = this.handled
    const service = machine.id.services.find(({ offer }) => offer.name === asked?.name)
    return service?.fieldsOf(asked?.args ?? []) ?? null
  }

  repr(): string {
    return `<event ${this.handled.name}>`
  }
  hashKey(): string {
    return `event ${this.handled.record}`
  }
  override remedy(): string {
    return ` It has ${EVENT_FIELDS.join(', ')}.`
  }
  override attribute(name: string): Value | undefined {
    const { delivery, asked, sent } = this.handled
    if (name === 'handler') return this.handled.name
    if (name === 'sender') return delivery?.message.sender ?? null
    if (name === 'receiver') return delivery?.receiver ?? null
    if (name === 'fields') return fieldsDict(delivery ? delivery.message.fields : this.arguments)
    if (name === 'asked') return asked !== undefined
    if (name === 'before') return this.before ?? this.handled.machine.state
    if (name === 'sent')
      return new List(sent.flatMap((m) => m.deliveries.map((each) => new DeliveryDict(each))))
    if (name !== 'recorded') return undefined
    return dictOf([...this.recorded].map(([history, entries]) => [history, new List([...entries])]))
  }
}
