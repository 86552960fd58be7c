/** Destroys jobs and programs, and finds out which hosts did not answer. */

import type { Pid, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  DestroyAll,
  message,
  Send,
  withStandardNames,
} from '../../../../simulation/kernel/api.ts'
import { Rule } from '../../records.ts'
import { fence } from '../files/fences.ts'
import { Request } from '../protocol.ts'
import { gather, type Rpc } from '../rpc.ts'
import type { Session } from '../session.ts'
import type { Placement } from './launch.ts'

type Manager = Pick<Placement, 'host' | 'manager'>

/**
 * Destroys a job or a process at these managers, and wherever they have sent it. Returns the hosts that did not answer.
 * `asked` has the managers that need no further request.
 */
export function* killAt(
  rpc: Rpc,
  managers: readonly Manager[],
  target: Pid,
  asked: Set<Pid> = new Set(),
): Step<string[]> {
  const silent: string[] = []
  for (const { manager, host } of managers) {
    if (asked.has(manager)) continue
    asked.add(manager)
    const { message: reply } = yield* Send(manager, message(Request.kill, target))
    if (!reply) silent.push(host)
    else if (reply.value > 0)
      silent.push(...(yield* killAt(rpc, yield* placementsAt(rpc, manager, target), target, asked)))
  }
  return silent
}

function* placementsAt(rpc: Rpc, manager: Pid, target: Pid): Step<Placement[]> {
  const placed = yield* rpc.call<Placement[]>(manager, Request.listPlacements, target, {
    replyBytes: 512,
  })
  return placed.ok ? placed.body : []
}

/** Has the managers destroy the job's programs. Returns the hosts that have one and did not answer. */
export function* killPrograms(rpc: Rpc, managers: Pid, job: Pid): Step<string[]> {
  const replies = yield* gather(managers, message(Request.kill, job))
  const asked = new Set(replies.map(({ from }) => from))
  const silent: string[] = []
  for (const { from } of replies.filter((reply) => reply.message.value > 0))
    silent.push(...(yield* killAt(rpc, yield* placementsAt(rpc, from, job), job, asked)))
  return silent.sort((a, b) => (withStandardNames(a) < withStandardNames(b) ? -1 : 1))
}

/** The kernels destroy the members; the managers then reclaim them, and any that the first multicast missed. */
export function* destroyJob(rpc: Rpc, job: Session): Step<string[]> {
  yield* Because(
    'multicasts KILL',
    'the job’s programs form one process group, wherever they run',
    Rule.kill,
  )
  yield* DestroyAll(job.job)
  yield* fence(job)
  return yield* killPrograms(rpc, job.managers, job.job)
}

export const survivalText = (hosts: readonly string[]): string =>
  `${hosts.join(', ')} did not answer; the job may still run there, but cannot change files`
