/** Schedules the Occam processes of one Transputer. A process is a generator, so SEQ is ordinary sequencing. */
import type { FramePort, Pid, PortPacket, Step } from '../../../simulation/kernel/api.ts'
import { Compute, Emit } from '../../../simulation/kernel/api.ts'

type Operation =
  | { readonly output: Channel; readonly value: number }
  | { readonly alt: readonly Channel[] }
  | { readonly par: readonly Occam[] }
type Input = readonly [value: number, guard: number]
export type Occam = Generator<Operation, void, Input>

interface Task {
  readonly body: Occam
  readonly parent: Task | null
  children: number
  guards: readonly Channel[]
}

export interface Channel {
  /** Null for a channel within the processor. */
  readonly link: { readonly on: number; readonly peer: Pid } | null
  writer: Task | null
  reader: Task | null
  /** Offered, and not yet input. */
  value: number | null
  sequence: number
}

const SWITCH_NS = 1000

export class Transputer {
  private readonly ready: [Task, Input][] = []
  private readonly links = new Map<number, Channel>()
  private readonly port: FramePort
  private readonly acknowledgesEarly: boolean

  constructor(port: FramePort, acknowledgesEarly: boolean) {
    this.port = port
    this.acknowledgesEarly = acknowledgesEarly
  }

  channel(link: Channel['link'] = null): Channel {
    const channel = { link, writer: null, reader: null, value: null, sequence: 1 }
    if (link) this.links.set(link.on, channel)
    return channel
  }

  *run(body: Occam): Step {
    this.resume({ body, parent: null, children: 0, guards: [] })
    for (;;) {
      const next = this.ready.shift()
      if (!next) {
        yield* this.arrived((yield* this.port.receive()) as PortPacket)
        continue
      }
      const [task, input] = next
      yield* Compute(SWITCH_NS)
      const step = task.body.next(input)
      if (!step.done) yield* this.perform(task, step.value)
      else if (!task.parent) return
      else if (--task.parent.children === 0) this.resume(task.parent)
    }
  }

  private resume(task: Task, input: Input = [0, 0]): void {
    this.ready.push([task, input])
  }

  private *perform(task: Task, operation: Operation): Step {
    if ('par' in operation) {
      task.children = operation.par.length
      for (const body of operation.par) this.resume({ body, parent: task, children: 0, guards: [] })
    } else if ('alt' in operation) {
      task.guards = operation.alt
      for (const guard of task.guards) {
        if (guard.reader) throw new Error('A channel can have only one reader.')
        guard.reader = task
        if (guard.link) yield* Emit('occamWaits', { partner: guard.link.peer, direction: 'input' })
      }
      for (const guard of task.guards) yield* this.meet(guard)
    } else {
      const { output, value } = operation
      if (output.writer) throw new Error('A channel can have only one writer.')
      output.writer = task
      output.value = value
      if (!output.link) return yield* this.meet(output)
      const { on, peer } = output.link
      yield* Emit('occamWaits', { partner: peer, direction: 'output' })
      yield* this.port.send(peer, 'DATA', output.sequence, { on, offset: on, value, bytes: 4 })
    }
  }

  /** The rendezvous. A link withholds its ACK until now, which keeps the writer blocked. */
  private *meet(channel: Channel): Step {
    const { reader, writer, value, link, sequence } = channel
    if (!reader || value === null) return
    for (const guard of reader.guards) guard.reader = null
    this.resume(reader, [value, reader.guards.indexOf(channel)])
    if (writer) this.resume(writer)
    release(channel)
    if (!link) return
    yield* Emit('occamInput', { partner: link.peer, value })
    yield* this.port.send(link.peer, 'ACK', sequence, { on: link.on, offset: link.on })
  }

  private *arrived({ on, from, type, sequence, value }: PortPacket): Step {
    const channel = this.links.get(on)
    if (channel?.sequence !== sequence) return
    if (type === 'DATA') {
      channel.value = value
      if (this.acknowledgesEarly) yield* this.port.send(from, 'ACK', sequence, { on })
      yield* this.meet(channel)
    } else if (channel.writer) {
      yield* Emit('occamOutput', { partner: from, value: channel.value ?? 0 })
      this.resume(channel.writer)
      release(channel)
    }
  }
}

function release(channel: Channel): void {
  channel.writer = null
  channel.value = null
  channel.sequence++
}
