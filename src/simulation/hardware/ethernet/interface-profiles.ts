/** Network interfaces of the period: their buffers, recovery times and multicast filters. */

/**
 * How an interface filters multicast addresses: by a bit for each address, by a 64-bit hash table, by a list of exact
 * addresses, by accepting all, or by accepting none.
 */
export type GroupFilter = 'vector' | 'hash' | 'list' | 'all' | 'none'

export interface InterfaceProfile {
  readonly name: string
  readonly label: string
  /** Receive buffers, each for one frame. */
  readonly buffers: number
  readonly groups: GroupFilter
  /** The capacity of a `list` filter. */
  readonly listMax: number
  /** One buffer serves both directions, so the interface cannot receive while it has a frame to send. */
  readonly sharedBuffer: boolean
  /** How long after a frame's end the interface misses the start of the next one. */
  readonly recoveryNs: number
  readonly source: string
}

const usual = { listMax: 0, sharedBuffer: false, recoveryNs: 0 }

export const INTERFACE_PROFILES: Readonly<Record<string, InterfaceProfile>> = {
  plain: {
    ...usual,
    name: 'plain',
    label: 'two buffers, exact filter',
    buffers: 2,
    groups: 'vector',
    source: 'two receive buffers as in the first interfaces; filter by vector (our choice)',
  },
  'sun-3mb': {
    ...usual,
    name: 'sun-3mb',
    label: 'SUN 3 Mb/s, 1982',
    buffers: 4,
    groups: 'vector',
    source:
      '4 KB of buffers, frames back to back, exact bit vector; four frames of about 1 KB (our choice)',
  },
  '3c400': {
    ...usual,
    name: '3c400',
    label: '3Com 3C400',
    buffers: 2,
    groups: 'all',
    source: 'two 2 KB receive buffers and one to send, no hash: all groups or broadcast alone',
  },
  '3c501': {
    ...usual,
    name: '3c501',
    label: '3Com 3C501',
    buffers: 1,
    groups: 'all',
    sharedBuffer: true,
    source: 'one shared buffer, deaf until emptied; groups all or none (our choice)',
  },
  lance: {
    ...usual,
    name: 'lance',
    label: 'AMD LANCE, 1985',
    buffers: 128,
    groups: 'hash',
    recoveryNs: 500,
    source: 'ring of up to 128, 0.5 µs between frames, 64 hash bits from the top 6 of the CRC',
  },
  deqna: {
    ...usual,
    name: 'deqna',
    label: 'DEC DEQNA',
    buffers: 8,
    groups: 'list',
    listMax: 14,
    source: '14 exact addresses (recalled); buffers (our choice)',
  },
}
