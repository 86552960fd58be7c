/** Finds the machine that a figure's text names and the message that its arrow stands for, and says how they are now. */

import { countWhile } from '../../base/search.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import { type Fate, fateOf, isCutOff } from './cable.ts'
import type { Arrival } from './description.ts'
import type { Edge, Now } from './figure.ts'
import { nameOf } from './message-fields.ts'
import type { Item, LessonModel, LessonNode } from './model.ts'
import { pushTo } from './sorted.ts'

export interface LiveMachine {
  readonly host: EntityId
  readonly name: string
  /** Undefined while it runs and can be reached. */
  readonly failure: 'crashed' | 'cut off' | undefined
}

/** A message on its way to one receiver. */
interface Delivery {
  readonly item: Item
  readonly arrival: Arrival<LessonNode>
}

export interface LiveMessage extends Delivery {
  readonly state: 'in transit' | 'delivered' | Fate
}

/** How far back an arrow's message is looked for, among those between two machines. */
const SEARCHED = 64
/** The words after which a final name still says whose thing this is, as in "CPU of A". Roles count too. */
const OWNING = /^(machine|host|server|client|workstation|of|on|at)$/

const wordsOf = (text: string): string[] => text.toLowerCase().match(/\p{L}{2,}/gu) ?? []

export function machineAt(model: LessonModel, host: EntityId, prefix: number): LiveMachine {
  const name = model.trace.nameOf(host)
  const outage = model.outages.find(
    (each) => each.host === host && each.at < prefix && each.end >= prefix,
  )
  if (outage) return { host, name, failure: 'crashed' }
  return { host, name, failure: isCutOff(model, host, prefix) ? 'cut off' : undefined }
}

export class LiveRun {
  readonly model: LessonModel
  private readonly nodes: readonly LessonNode[]
  private readonly hosts = new Map<string, EntityId>()
  private readonly named = new Map<string, EntityId | undefined>()
  private readonly byLink = new Map<string, Delivery[]>()
  private readonly byName = new Map<string | RecordIndex, Delivery[]>()

  constructor(model: LessonModel) {
    this.model = model
    this.nodes = [...new Set([...model.cards, ...model.lanes])]
    for (const { name, host } of this.nodes) if (host !== NONE) this.hosts.set(name, host)
    for (const { name, entity } of model.setup.hosts) this.hosts.set(name, entity)
    for (const item of model.unfolded.all)
      for (const arrival of [
        ...item.arrivals,
        ...(item.underWayTo ?? []).map((to) => ({ to, at: NONE })),
      ]) {
        const delivery = { item, arrival }
        pushTo(this.byLink, `${item.node.host} ${arrival.to.host}`, delivery)
        pushTo(this.byName, item.at, delivery)
        if (model.setup.protocol) pushTo(this.byName, model.trace.nameOf(item.entity), delivery)
      }
  }

  hostCalled(name: string): EntityId | undefined {
    return this.hosts.get(name)
  }

  /** The host whose name the text is, begins with ("S1 leader", "A.client") or ends with ("Acceptor A1"). */
  hostIn(text: string): EntityId | undefined {
    if (!this.named.has(text)) this.named.set(text, this.search(text))
    return this.named.get(text)
  }

  private search(text: string): EntityId | undefined {
    const words = text.split(' ')
    const [before = '', last = ''] = words.slice(-2)
    const owner = this.hosts.get(last)
    const isRole = ({ host, roles }: LessonNode): boolean =>
      host === owner && roles.some((role) => role.text.toLowerCase().endsWith(before.toLowerCase()))
    const isOwned = OWNING.test(before.toLowerCase()) || this.nodes.some(isRole)
    return (
      this.hosts.get(text) ??
      this.hosts.get(text.split(/[ .,:’']/)[0] ?? '') ??
      (isOwned ? owner : undefined)
    )
  }

  /** Whether the text is a status that the machine has at some time, such as "leader". */
  isStatus(host: EntityId, text: string): boolean {
    return this.nodes.some(
      (node) => node.host === host && node.statuses.some((status) => status.text === text),
    )
  }

  private live(delivery: Delivery, prefix: number): LiveMessage {
    const { item, arrival } = delivery
    const ended = fateOf(this.model, item, arrival) ?? 'delivered'
    return { ...delivery, state: arrival.at < prefix ? ended : 'in transit' }
  }

  /** The message that an edge names, on its way to `to` if it has several receivers. */
  messageCalled(
    name: string | RecordIndex,
    to: EntityId | undefined,
    prefix: number,
  ): LiveMessage | undefined {
    const all = this.byName.get(name) ?? []
    const delivery = all.find(({ arrival }) => arrival.to.host === to) ?? all[0]
    return delivery && this.live(delivery, prefix)
  }

  /** The recent messages from one machine to another that agree with what an edge says of its fate, latest first. */
  messagesLike(edge: Edge, from: EntityId, to: EntityId, { prefix, time }: Now): LiveMessage[] {
    const { setup, trace } = this.model
    const all = this.byLink.get(`${from} ${to}`) ?? []
    // A protocol's figure shows all that a handler sends as soon as the handler begins.
    const limit = setup.protocol ? trace.firstAt(time + 1) : prefix
    const end = countWhile(all, ({ item }) => item.at < limit)
    const hasFailed = edge.lost || edge.cut || (edge.lost ?? edge.cut)
    return all
      .slice(Math.max(0, end - SEARCHED), end)
      .map((delivery) => this.live(delivery, prefix))
      .filter(({ state }) => {
        const isMoving = state === 'in transit'
        const isFailure = !isMoving && state !== 'delivered'
        return (edge.moving ?? isMoving) === isMoving && (hasFailed ?? isFailure) === isFailure
      })
      .reverse()
  }

  /** Whether an edge names the message: by its name in a protocol, or by the first word of its own name. */
  isNamedBy({ item }: LiveMessage, { message, label = '' }: Edge): boolean {
    const names = [wordsOf(nameOf(item))[0], ...(this.model.topics.get(item.at) ?? [])]
    if (typeof message === 'string') return names.includes(message.toLowerCase())
    return label === item.label || wordsOf(label).some((word) => names.includes(word))
  }
}
