import {
  entity,
  number,
  oneOf,
  type RecordDeclaration,
  type RecordField,
  text,
} from './declaration.ts'
import type { Layer } from './record.ts'

/**
 * Changes of state: a record whose kind is CHANGE + field, with the value `before` and `after`.
 * They reverse, and are indexed by (entity, field), so the state of everything at a cursor is a binary search.
 */
export const CHANGE = 10_000

export interface FieldInfo extends RecordField {
  readonly id: number
  readonly name: FieldName
  readonly layer: Layer
}

/**
 * The kernel's own process states (Cheriton's names). What an observer knows beyond them, whether a Send has
 * been Received at the far end, is the separate field `sendSeen`.
 */
export const PROCESS_STATES = [
  'none',
  'ready',
  'running',
  'receiving',
  'awaiting-reply',
  'delaying',
  'get-reply',
  'moving',
  'frozen',
  'suspended',
  'dead',
  'on-disk',
  'blocked',
] as const
export type ProcessState = (typeof PROCESS_STATES)[number]
export const SEND_SEEN = ['none', 'send-blocked', 'reply-blocked'] as const
export const NIC_STATES = [
  'quiet',
  'deferring',
  'sending',
  'jamming',
  'backing-off',
  'off',
] as const
export const CPU_OWNERS = ['idle', 'kernel', 'user', 'off'] as const
export const ALIEN_STATES = ['free', 'queued', 'received', 'replied', 'forwarded'] as const
export const DISK_STATES = ['idle', 'seeking', 'rotating', 'transferring', 'off'] as const
export type DiskState = (typeof DISK_STATES)[number]
export const BLOCK_STATES = ['good', 'torn', 'decayed', 'blank', 'lost'] as const
/** A page of data, a line of an intentions list, a flag that decides, a record of a log. */
export const BLOCK_ROLES = ['page', 'intention', 'flag', 'log'] as const
export type BlockRole = (typeof BLOCK_ROLES)[number]
export type BlockState = (typeof BLOCK_STATES)[number]
/** Of a transaction at one machine: `prepared` has voted YES, and waits for the decision. */
export const BRANCH_STATES = ['none', 'active', 'prepared', 'committed', 'aborted'] as const
export type BranchState = (typeof BRANCH_STATES)[number]
/** Of a server’s copy of a file: `catching-up` serves no reads. */
export const COPY_STATES = ['away', 'catching-up', 'serving'] as const
export type CopyState = (typeof COPY_STATES)[number]

function change<Id extends number, F extends RecordField>(
  id: Id,
  layer: Layer,
  subject: string,
  value: F,
): RecordDeclaration<Id, { readonly before: F; readonly after: F }> {
  return { id, role: 'point', layer, subject, fields: { before: value, after: value } }
}

const table = {
  state: change(1, 'message', 'process', oneOf(PROCESS_STATES)),
  sendSeen: change(2, 'message', 'process', oneOf(SEND_SEEN, 'the global view')),
  power: change(3, 'transaction', 'host', oneOf(['off', 'on'])),
  incarnation: change(4, 'transaction', 'host', number()),
  speed: change(5, 'transaction', 'host', number('percent')),
  buffersUsed: change(6, 'frame', 'interface', number()),
  nicState: change(7, 'frame', 'interface', oneOf(NIC_STATES)),
  cpuOwner: change(8, 'packet', 'processor', oneOf(CPU_OWNERS)),
  queueLength: change(9, 'message', 'process', number('messages that wait for its Receive')),
  aliensUsed: change(10, 'packet', 'kernel', number()),
  alienState: change(11, 'packet', 'alien', oneOf(ALIEN_STATES)),
  alienFor: change(12, 'packet', 'alien', entity('the exchange it stands for')),
  value: change(13, 'message', 'variable', number()),
  text: change(14, 'message', 'variable', text()),
  retries: change(15, 'packet', 'exchange', number()),
  transmitQueue: change(16, 'frame', 'interface', number('frames that wait to be sent')),
  awaits: change(17, 'message', 'process', entity('the exchange it is blocked on')),
  serving: change(
    18,
    'message',
    'process',
    entity('the exchange it last Received and has not answered'),
  ),
  memberOf: change(80, 'message', 'membership', entity('the group, -1 after leaving')),
  multicasts: change(
    81,
    'frame',
    'interface',
    number('multicast addresses that its filter accepts'),
  ),
  tokenHeld: change(90, 'message', 'process', oneOf(['no', 'yes'])),
  placeFor: change(
    135,
    'message',
    'process, a program slot',
    number('the program’s number, 0 none'),
  ),
  freeKB: change(
    225,
    'message',
    'process that keeps a processor’s memory',
    number('KB that no job holds'),
  ),
  hostsAsGood: change(
    226,
    'message',
    'process, a run server',
    number('hosts as good as the best when it was asked last'),
  ),
  suitability: change(
    227,
    'message',
    'process, a run server',
    number('of the host that it selected last, KIPS * KB'),
  ),
  pagesWritten: change(
    180,
    'signal',
    'process, an environment’s first',
    number('pages written since they were last copied'),
  ),
  diskState: change(50, 'packet', 'disk', oneOf(DISK_STATES)),
  diskQueue: change(51, 'packet', 'disk', number('requests that wait')),
  blockState: change(100, 'message', 'block', oneOf(BLOCK_STATES)),
  blockContent: change(101, 'message', 'block', number('hash of its contents')),
  blockRole: change(104, 'message', 'block', oneOf(BLOCK_ROLES, 'what its program keeps there')),
  diskHealth: change(102, 'transaction', 'disk', oneOf(['sound', 'lost'])),
  failed: change(
    103,
    'transaction',
    'host',
    oneOf(['no', 'yes'], 'its processor, while its disks have power'),
  ),
  branchState: change(115, 'message', 'branch', oneOf(BRANCH_STATES)),
  lockHolder: change(116, 'message', 'lock', entity('the branch that has it, -1 nobody')),
  lockWaiters: change(117, 'message', 'lock', number('requests that wait for it')),
  logDurable: change(118, 'message', 'log', number('the last record on the disk, 0 none')),
  logInMemory: change(119, 'message', 'log', number('records not yet on disk')),
  denotes: change(
    150,
    'message',
    'copy',
    number('the version that a name denotes, or that a reader has; 0 none'),
  ),
  copyVersion: change(
    145,
    'message',
    'copy',
    number('the version that is on the disk, 0 the initial one'),
  ),
  copyState: change(146, 'message', 'copy', oneOf(COPY_STATES)),
}

export type FieldName = keyof typeof table
export type ChangeFields<F extends FieldName> = (typeof table)[F]['fields']
export const CHANGES: Readonly<Record<FieldName, RecordDeclaration>> = table
export const Field = Object.fromEntries(
  Object.entries(table).map(([name, { id }]) => [name, id]),
) as { readonly [F in FieldName]: (typeof table)[F]['id'] }

const infos: FieldInfo[] = []
for (const [name, { id, layer, fields }] of Object.entries(table))
  infos[id] = { ...fields.after, id, name: name as FieldName, layer }

export function fieldInfo(field: number): FieldInfo | undefined {
  return infos[field]
}
