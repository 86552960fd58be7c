/**
 * A V message is always 32 bytes. Here it holds a request code, a value and 24 bytes of text. A segment grant replaces
 * the last 8 bytes of the text. Messages are immutable, so passing one is equivalent to copying it.
 */
export const MESSAGE_BYTES = 32
const TEXT_BYTES = 24
const GRANT_BYTES = 8

/** Gives the receiver access to one segment of the sender's memory until it replies. */
export interface Grant {
  readonly rights: Rights
  /** The segment's address in the sender's memory. */
  readonly start: number
  readonly length: number
}
export type Rights = 'read' | 'write' | 'both'
export const RIGHTS: Readonly<Record<Rights, number>> = { read: 1, write: 2, both: 3 }

export interface Message {
  readonly code: number
  readonly value: number
  readonly text: string
  readonly grant: Grant | null
}

/** Message codes, 1 to 9999 and unique across systems, with the labels shown for them. */
export type Protocol = Readonly<Record<string, readonly [code: number, label: string]>>
/** Labels by code. */
export type CodeLabels = Readonly<Record<number, string>>

type Codes<P extends Protocol> = { readonly [Name in keyof P]: P[Name][0] }

export function codesOf<P extends Protocol>(protocol: P): Codes<P> {
  return Object.fromEntries(
    Object.entries(protocol).map(([name, [code]]) => [name, code]),
  ) as Codes<P>
}

/** Requests that several systems use. Each system's own are in its model/protocol.ts. */
export const COMMON_REQUESTS = {
  areYouAlive: [1, 'are you alive'],
  list: [2, 'list'],
  run: [3, 'run'],
  read: [4, 'read'],
  write: [5, 'write'],
  add: [6, 'add'],
  other: [7, 'message'],
  /** Transfers a file page through a granted segment. The value is the block number. */
  readPage: [10, 'read page'],
  writePage: [11, 'write page'],
  loadProgram: [12, 'load program'],
  register: [64, 'register names'],
} as const satisfies Protocol

export const RESULTS = {
  ok: [100, 'ok'],
  refused: [101, 'refused'],
  retry: [102, 'try again'],
  noSuchFile: [265, 'no such file'],
  noSuchPage: [266, 'no such page'],
  diskFull: [267, 'disk is full'],
  unreadable: [268, 'cannot be read'],
  /** The request refers to something that this incarnation of the host does not know. */
  unheardOf: [286, 'never heard of it'],
  /** The stream broke off before its end. */
  cutOff: [288, 'cut off'],
  /** The operation was attempted and failed. */
  failed: [309, 'failed'],
  killed: [310, 'killed'],
} as const satisfies Protocol

export const Request = codesOf(COMMON_REQUESTS)
export const Result = codesOf(RESULTS)

export function message(code: number, value = 0, text = '', grant: Grant | null = null): Message {
  const capacity = grant ? TEXT_BYTES - GRANT_BYTES : TEXT_BYTES
  return Object.freeze({
    code,
    value: value | 0,
    text: text.slice(0, capacity),
    grant: grant && Object.freeze({ ...grant }),
  })
}

/** Writes a message's 32 bytes. Non-ASCII characters become question marks. */
export function encodeMessage(from: Message, view: DataView, at: number): void {
  view.setUint32(at, from.code)
  view.setInt32(at + 4, from.value)
  for (let i = 0; i < TEXT_BYTES; i++) {
    const unit = i < from.text.length ? from.text.charCodeAt(i) : 0
    view.setUint8(at + 8 + i, unit < 128 ? unit : 63)
  }
  if (!from.grant) return
  view.setUint8(at, RIGHTS[from.grant.rights])
  view.setUint32(at + MESSAGE_BYTES - GRANT_BYTES, from.grant.start)
  view.setUint32(at + MESSAGE_BYTES - GRANT_BYTES + 4, from.grant.length)
}
