/**
 * The stage is a pure function of the trace, the number of records that have happened, and the time, which is needed
 * because signals move between records. Scrubbing backwards evaluates the same function at an earlier instant.
 */
import { EntityType } from '../../trace/entities.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'
import { runsFrom } from '../timers.ts'
import { groupsAt } from './groups-at.ts'
import { hostAt, lossAt } from './hosts.ts'
import type { Moment } from './moment.ts'
import { lineAt, meetsAt, signalsAt } from './signals.ts'
import { indexOf } from './stage-index.ts'
import type { StageLoss, StageModel, StageRun, StageTimer } from './stage-model.ts'
import { mostSent } from './stations.ts'
import { wavesOf } from './waves.ts'

export function stageAt(run: StageRun, prefix: number, time: number): StageModel {
  const index = indexOf(run.trace, prefix)
  const line = lineAt(run, index, prefix)
  const signals = signalsAt(run, index, line, prefix, time)
  const waves = wavesOf(run, signals, time)
  const timers = timersAt(run, index.timers.at(prefix), index.backoffs.at(prefix), prefix, time)
  const moment: Moment = {
    run,
    index,
    prefix,
    time,
    waves,
    timers,
    mostSent: mostSent(run, index, prefix),
  }
  const hosts = [...run.setup.hosts].sort((one, other) => one.metre - other.metre)
  return {
    prefix,
    time,
    hosts: hosts.map((host) => hostAt(moment, host)),
    groups: groupsAt(run, index, prefix),
    waves,
    meets: meetsAt(run, signals, waves, time),
    lostOnWire: wireLosses(moment),
    partitions: line.partitions.filter(({ to }) => !Number.isFinite(to)).map(({ metre }) => metre),
  }
}

function wireLosses(moment: Moment): StageLoss[] {
  const { trace, setup } = moment.run
  const record = moment.index.lastLostOnWire(moment.prefix)
  if (record === NONE) return []
  const frame = trace.entity(record)
  const wave = moment.waves.find((candidate) => candidate.frame === frame)
  const home = trace.within(frame, EntityType.host)
  const metre = wave?.source ?? setup.hosts.find(({ entity }) => entity === home)?.metre ?? 0
  const loss = lossAt(moment, record, metre)
  return loss ? [loss] : []
}

function timersAt(
  { trace, setup }: StageRun,
  timers: readonly RecordIndex[],
  backoffs: readonly RecordIndex[],
  prefix: number,
  time: number,
): Map<EntityId, StageTimer[]> {
  const byHost = new Map<EntityId, StageTimer[]>()
  const add = (host: EntityId, timer: StageTimer): void => {
    const list = byHost.get(host)
    if (list) list.push(timer)
    else byHost.set(host, [timer])
  }
  const running = (open: RecordIndex, duration: number, purpose: string): StageTimer => ({
    entity: trace.entity(open),
    purpose,
    duration,
    left: Math.max(0, trace.time(open) + duration - time),
  })
  for (const open of timers) {
    const entity = trace.entity(open)
    const host = trace.within(entity, EntityType.host)
    const purpose = trace.within(entity, EntityType.exchange) === NONE ? '' : 'to retry'
    const from = runsFrom(trace, entity, prefix)
    const { durationUs } = trace.read(from, ['timerSet', 'heard'])
    if (host !== NONE) add(host, running(from, durationUs * 1000, purpose))
  }
  for (const open of backoffs) {
    const sender = senderOf(trace, open)
    const slot = setup.cable.slotBits * setup.cable.bitNs
    const slots = trace.field(open, 'backoffOpen', 'slots')
    if (sender !== NONE) add(sender, running(open, slots * slot, 'backing off'))
  }
  for (const list of byHost.values()) list.sort((one, other) => one.left - other.left)
  return byHost
}

/** The host that is backing off. The backoff record does not name it, but the frame's last attempt does. */
function senderOf(trace: StageRun['trace'], backoff: RecordIndex): EntityId {
  const attempt = trace
    .childrenOf(trace.entity(backoff))
    .findLast((child) => trace.typeOf(child) === EntityType.attempt)
  const open = attempt === undefined ? undefined : trace.recordsOf(attempt)[0]
  return open === undefined ? NONE : trace.field(open, 'transmitOpen', 'sender')
}
