/** Describes a state change in one sentence. */

import { CHANGE, Field, type FieldName, fieldInfo } from '../../simulation/trace/fields.ts'
import { recordName } from '../../simulation/trace/named-record.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { isWakeUp } from '../inspector/why.ts'
import { capital, entityTitle, exchangeName, hostName, processName } from './names.ts'
import { count, length } from './numbers.ts'
import { BRANCH_WORDS, COPY_STATE_WORDS } from './state-labels.ts'
import { versionWord } from './version-name.ts'

/** Display names of process states. */
export const STATE_WORDS: Readonly<Record<string, string>> = {
  none: 'not started',
  ready: 'ready',
  running: 'running',
  receiving: 'receive-blocked',
  'awaiting-reply': 'blocked on its Send',
  delaying: 'sleeping',
  'get-reply': 'waiting for the group’s replies',
  moving: 'moving data',
  frozen: 'frozen',
  suspended: 'suspended',
  dead: 'ended',
  blocked: 'blocked',
  'on-disk': 'waiting for its disk',
}
const NIC_WORDS: Readonly<Record<string, string>> = {
  quiet: 'is idle',
  deferring: 'defers',
  sending: 'sends',
  jamming: 'jams',
  'backing-off': 'backs off',
  off: 'is down',
}
export const DISK_WORDS: Readonly<Record<string, string>> = {
  idle: 'is idle',
  seeking: 'seeks',
  rotating: 'waits for the sector (rotational latency)',
  transferring: 'reads or writes',
  off: 'is down',
}
export const BLOCK_WORDS: Readonly<Record<string, string>> = {
  good: 'good',
  torn: '**torn**: partly written, with a bad checksum',
  decayed: '**decayed**: it has a bad checksum',
  blank: '**blank**: it has never been written',
  lost: '**lost** with its disk',
}
const CPU_WORDS: Readonly<Record<string, string>> = {
  idle: 'is idle',
  kernel: 'runs kernel code',
  user: 'runs user code',
  off: 'is down',
}

type ChangeSentence = (trace: Trace, index: RecordIndex, to: string) => string
const whose = (trace: Trace, index: RecordIndex): string => entityTitle(trace, trace.entity(index))

/** How long a process waited, if a timer has just woken it. */
function waited(trace: Trace, index: RecordIndex): string {
  if (!isWakeUp(trace, index)) return ''
  const began = trace.lastChange(trace.entity(index), Field.state, index)
  if (began === NONE) return ''
  const how =
    trace.field(index, 'change:state', 'before') === 'receiving' ? 'received nothing' : 'waited'
  return `has ${how} for **${length(trace.time(index) - trace.time(began))}** and `
}

const WORDS: Readonly<Record<string, ChangeSentence>> = {
  state: (t, i, to) => `${whose(t, i)} ${waited(t, i)}is now **${STATE_WORDS[to] ?? to}**.`,
  sendSeen: (t, i, to) =>
    to === 'none'
      ? `${whose(t, i)} is no longer blocked.`
      : `${whose(t, i)} is **${to}** (global view).`,
  power: (t, i, to) => `${whose(t, i)} ${to === 'on' ? 'is up' : '**is down**'}.`,
  incarnation: (t, i, to) => `${whose(t, i)} begins boot ${to}.`,
  speed: (t, i, to) => `${whose(t, i)} runs at ${to} % of its speed.`,
  buffersUsed: (t, i, to) => `${whose(t, i)} has ${count(Number(to), 'buffer')} in use.`,
  nicState: (t, i, to) => `${whose(t, i)} ${NIC_WORDS[to] ?? to}.`,
  cpuOwner: (t, i, to) => `${whose(t, i)} ${CPU_WORDS[to] ?? to}.`,
  queueLength: (t, i, to) =>
    `${count(Number(to), 'message')} wait${to === '1' ? 's' : ''} for ${whose(t, i)}.`,
  aliensUsed: (t, i, to) =>
    `${whose(t, i)} has ${count(Number(to), 'duplicate-filter entry', 'duplicate-filter entries')} in use.`,
  alienState: (t, i, to) => `${whose(t, i)} is now **${to}**.`,
  alienFor: (t, i, to) =>
    `${whose(t, i)} represents ${to === '' ? 'nobody' : processName(t, Number(to))}.`,
  value: (t, i, to) => `${whose(t, i)} is set to **${to}**.`,
  memberOf: (t, i, to) => (to === '' ? `${whose(t, i)} ends.` : `${whose(t, i)} begins.`),
  multicasts: (t, i, to) =>
    `${whose(t, i)} accepts ${count(Number(to), 'multicast address', 'multicast addresses')}.`,
  text: (t, i, to) => `${whose(t, i)} is set to **“${to}”**.`,
  retries: (t, i, to) =>
    to === '0'
      ? `The retransmission count of ${exchangeName(t, t.entity(i))} is reset.`
      : `${exchangeName(t, t.entity(i))} has retransmitted ${count(Number(to), 'time')} in a row.`,
  transmitQueue: (t, i, to) =>
    `${count(Number(to), 'frame')} wait${to === '1' ? 's' : ''} in ${hostName(t, t.entity(i))}’s interface.`,
  freeKB: (t, i, to) => `${whose(t, i)} has **${to} KB** of free memory.`,
  hostsAsGood: (t, i, to) =>
    `${whose(t, i)} rates **${count(Number(to), 'processor')}** as equivalent to the best.`,
  suitability: (t, i, to) => `${whose(t, i)} selects a host with suitability **${to}**.`,
  placeFor: (t, i, to) =>
    to === '0'
      ? `${whose(t, i)} is **free**.`
      : `${whose(t, i)} is reserved for **program ${to}**.`,
  diskState: (t, i, to) => `${whose(t, i)} ${DISK_WORDS[to] ?? to}.`,
  diskQueue: (t, i, to) =>
    `${count(Number(to), 'request')} wait${to === '1' ? 's' : ''} at ${whose(t, i)}.`,
  blockState: (t, i, to) => `${whose(t, i)} is ${BLOCK_WORDS[to] ?? to}.`,
  blockContent: (t, i) => `${whose(t, i)} has new contents.`,
  blockRole: (t, i, to) => `${whose(t, i)} is a **${to}**.`,
  diskHealth: (t, i, to) => `${whose(t, i)} ${to === 'lost' ? '**has failed**' : 'is working'}.`,
  failed: (t, i, to) =>
    `${whose(t, i)}’s processor ${to === 'yes' ? '**has failed**' : 'is working'}.`,
  branchState: (t, i, to) => `${whose(t, i)} is now **${BRANCH_WORDS[to] ?? to}**.`,
  lockHolder: (t, i, to) =>
    to === ''
      ? `${whose(t, i)} is free.`
      : `${whose(t, i)} is held for ${entityTitle(t, Number(to))}.`,
  pagesWritten: (t, i, to) =>
    `${count(Number(to), 'page')} of ${whose(t, i)} ${to === '1' ? 'has' : 'have'} been written since they were copied.`,
  lockWaiters: (t, i, to) =>
    `${count(Number(to), 'request')} wait${to === '1' ? 's' : ''} for ${whose(t, i)}.`,
  logDurable: (t, i, to) => `${whose(t, i)} is durable up to record ${to}.`,
  logInMemory: (t, i, to) =>
    `${count(Number(to), 'record')} of ${whose(t, i)} ${to === '1' ? 'is' : 'are'} only in volatile memory.`,
  denotes: (t, i, to) =>
    `${whose(t, i)} is **${to === '0' ? 'nothing' : versionWord(t.field(i, 'change:denotes', 'after'))}**.`,
  copyVersion: (t, i, to) => `${whose(t, i)} is **version ${to}**.`,
  copyState: (t, i, to) => `${whose(t, i)} is ${COPY_STATE_WORDS[to] ?? to}.`,
  awaits: (t, i, to) =>
    to === ''
      ? `${whose(t, i)} is no longer waiting.`
      : `${whose(t, i)} waits for ${exchangeName(t, Number(to))}.`,
  tokenHeld: (t, i, to) =>
    `${whose(t, i)} ${to === 'yes' ? '**has the token**' : 'no longer has the token'}.`,
  serving: (t, i, to) =>
    to === ''
      ? `${whose(t, i)} no longer serves ${exchangeName(t, t.field(i, 'change:serving', 'before'))}.`
      : `${whose(t, i)} now serves ${exchangeName(t, Number(to))}.`,
}

export function changeWords(trace: Trace, index: RecordIndex): string {
  const info = fieldInfo(trace.kind(index) - CHANGE)
  const after = trace.field(index, recordName(trace.kind(index)) as `change:${FieldName}`, 'after')
  // A negative number means "none", except in a variable.
  const to = typeof after === 'number' && after < 0 && info?.name !== 'value' ? '' : String(after)
  const describe = WORDS[info?.name ?? '']
  return capital(
    describe ? describe(trace, index, to) : `${whose(trace, index)} changes to ${to}.`,
    trace,
  )
}
