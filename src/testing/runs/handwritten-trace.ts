/** Traces written by hand, so that an analysis can be checked against arithmetic. */

import { EntityType } from '../../simulation/trace/entities.ts'
import {
  CHANGE,
  Field,
  NIC_STATES,
  PROCESS_STATES,
  type ProcessState,
  SEND_SEEN,
} from '../../simulation/trace/fields.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import type { Chunk, EntityId, RecordIndex } from '../../simulation/trace/record.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { HostSetup, RunSetup } from '../../simulation/trace/setup.ts'
import { Trace } from '../../simulation/trace/trace.ts'
import { RUN_ENTITY, TraceWriter } from '../../simulation/trace/writer.ts'

/** A host of a fixture: name, role, metre, processes. */
export type HostRow = readonly [name: string, role: string, metre: number, ...processes: string[]]

const LABELS: Readonly<Record<string, string>> = {
  workstation: 'diskless',
  'file-server': 'file server',
  pool: 'processor',
  gateway: 'gateway',
}

export class Fixture {
  readonly writer: TraceWriter
  readonly hosts: HostSetup[] = []
  readonly processes = new Map<string, EntityId>()
  private readonly chunks: Chunk[] = []
  private readonly cable: EntityId
  private readonly metres: number

  constructor(rows: readonly HostRow[], metres = 500) {
    this.metres = metres
    this.writer = new TraceWriter((chunk) => this.chunks.push(chunk))
    const root = this.writer.entity(RUN_ENTITY.type, RUN_ENTITY.parent, RUN_ENTITY.name)
    this.cable = this.writer.entity(EntityType.cable, root, 'cable')
    for (const row of rows) this.addHost(root, row)
  }

  private addHost(root: EntityId, [name, role, metre, ...processes]: HostRow): void {
    const entity = this.writer.entity(EntityType.host, root, name)
    this.hosts.push({
      entity,
      name,
      role,
      roleLabel: LABELS[role] ?? role,
      metre,
      processor: this.writer.entity(EntityType.processor, entity, 'cpu'),
      processorLabel: 'SUN, 8 MHz',
      interface: this.writer.entity(EntityType.interface, entity, 'interface'),
      buffers: 2,
      address: '08-00-20-00-00-A1',
      processes,
    })
    for (const process of processes)
      this.processes.set(
        `${name}.${process}`,
        this.writer.entity(EntityType.process, entity, process),
      )
  }

  host(name: string): HostSetup {
    const host = this.hosts.find((candidate) => candidate.name === name)
    if (!host) throw new Error(`No host ${name} in this fixture.`)
    return host
  }
  process(name: string): EntityId {
    return this.processes.get(name) ?? NONE
  }
  entity(type: EntityType, parent: EntityId, name: string): EntityId {
    return this.writer.entity(type, parent, name)
  }
  record(time: number, kind: number, entity: EntityId, a = 0, b = 0, span = NONE): RecordIndex {
    return this.writer.record(time, kind, entity, NONE, NONE, span, a, b)
  }
  change(time: number, entity: EntityId, field: number, to: number): RecordIndex {
    return this.record(time, CHANGE + field, entity, 0, to)
  }
  state(
    time: number,
    process: string,
    state: ProcessState,
    seen: (typeof SEND_SEEN)[number] = 'none',
  ): void {
    this.change(time, this.process(process), Field.state, PROCESS_STATES.indexOf(state))
    this.change(time, this.process(process), Field.sendSeen, SEND_SEEN.indexOf(seen))
  }
  nic(time: number, host: string, state: (typeof NIC_STATES)[number]): void {
    this.change(time, this.host(host).interface, Field.nicState, NIC_STATES.indexOf(state))
  }
  /** A frame of `bits` bits that a host begins to transmit; returns its frame and the open. */
  transmit(
    time: number,
    host: string,
    parent: EntityId,
    name: string,
    packet: number,
    bits: number,
  ): { frame: EntityId; attempt: EntityId; open: RecordIndex } {
    const frame = this.entity(EntityType.frame, parent, name)
    this.record(time, Kind.packetOut, frame, packet)
    const attempt = this.entity(EntityType.attempt, frame, 'try1')
    this.nic(time, host, 'sending')
    const open = this.record(time, Kind.transmitOpen, attempt, bits, this.host(host).entity)
    return { frame, attempt, open }
  }
  endTransmit(time: number, host: string, sent: { attempt: EntityId; open: RecordIndex }): void {
    this.record(time, Kind.transmitClose, sent.attempt, 0, 0, sent.open)
    this.nic(time, host, 'quiet')
  }

  done(until: number): { trace: Trace; setup: RunSetup } {
    this.writer.flush(until, true)
    const trace = new Trace()
    for (const chunk of this.chunks) trace.append(chunk)
    return { trace, setup: this.setup() }
  }

  private setup(): RunSetup {
    return {
      scenario: { id: 'fixture', revision: 1, title: 'Fixture' },
      groups: [],
      setupFingerprint: '4f2c',
      cable: {
        entity: this.cable,
        preset: 'ethernet10',
        label: 'Ethernet, 10 Mb/s',
        metres: this.metres,
        bitNs: 100,
        nsPerMetre: 4,
        gapBits: 96,
        slotBits: 512,
        preambleBits: 64,
        jamBits: 32,
      },
      hosts: this.hosts,
      formats: [],
      costs: [],
      checks: [],
      until: null,
    }
  }
}
