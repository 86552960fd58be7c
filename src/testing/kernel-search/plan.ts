/** What one run of the kernel's search does: its machines, its requests and its faults, as plain data drawn from a seed. */
import { NS_PER_MS } from '../../base/time-units.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'

export const HOSTS = ['A', 'B', 'C', 'D'] as const
export const GROUP = 'team'
/** Senders begin no request after this time, and every fault has begun by then. */
export const BUSY_MS = 6000

export interface Party {
  readonly name: string
  readonly host: string
  /** A guest migrates with the others, and does not restart. */
  readonly isGuest: boolean
  /** The threads that do the same work beside it. */
  readonly threads: number
}

/** What a receiver does with a request. Each hop but the last forwards it to the next. */
export interface Hop {
  /** A server or the group. */
  readonly to: string
  readonly waitMs: number
  readonly move?: 'to' | 'from'
  /** A request that it makes of the first server before it answers. */
  readonly asks?: number
  readonly repliesWithSegment?: boolean
  /** These members of the group call Receive again without a reply. */
  readonly declinedBy?: readonly string[]
  /** They reply after all, when their next request arrives. */
  readonly repliesLate?: boolean
}

export interface Request {
  /** Its sender. A request that a hop asks has none. */
  readonly from?: string
  readonly pauseMs: number
  /** The size of the segment that it grants, in packets. */
  readonly pages: number
  /** The sender finds the first receiver with GetPid. */
  readonly looksUp?: boolean
  readonly hops: readonly Hop[]
}

export interface Plan {
  readonly seed: number
  readonly dialect: string
  readonly network: 'eth3' | 'eth10' | 'bridged'
  readonly lossPercent: number
  readonly options: Readonly<Record<string, string | number>> & { readonly aliens: number }
  readonly servers: readonly (Party & { readonly isMember: boolean })[]
  readonly senders: readonly Party[]
  readonly requests: readonly Request[]
  /** When the guests are asked to move on to the next machine. */
  readonly migrationsMs: readonly number[]
  /** Each fault with its repair. */
  readonly faults: readonly (readonly Intervention[])[]
}

class Dice extends RandomStream {
  pick<T>(choices: readonly T[]): T {
    return choices[this.below(choices.length)] as T
  }
  several<T>(least: number, most: number, draw: (index: number) => T): T[] {
    return Array.from({ length: least + this.below(most - least + 1) }, (_, i) => draw(i))
  }
  /** Times below, at and above the timeout (100 ms), the last retry (600 ms) and the retention (1 s). */
  durationMs(): number {
    return this.pick([this.below(20), 95 + this.below(10), this.below(700), this.below(2500)])
  }
}

export function drawPlan(seed: number): Plan {
  const dice = new Dice(seed, 'kernel search')
  const dialect = dice.chance(85) ? 'v' : dice.pick(['amoeba', 'birrell-nelson'])
  const migrates = dialect === 'v' && dice.chance(40)
  const party = (name: string): Party => {
    const isGuest = migrates && dice.chance(35)
    const threads = !isGuest && dice.chance(15) ? 1 : 0
    return { name, host: isGuest ? HOSTS[0] : dice.pick(HOSTS), isGuest, threads }
  }
  const servers = dice.several(3, 4, (i) => ({
    ...party(`server${i + 1}`),
    isMember: i === 1 || dice.chance(60),
  }))
  const senders = dice.several(3, 4, (i) => party(`sender${i + 1}`))
  const hasGuests = [...servers, ...senders].some(({ isGuest }) => isGuest)
  return {
    seed,
    dialect,
    network: dice.pick(['eth3', 'eth10', 'eth10', 'bridged']),
    lossPercent: dice.chance(15) ? 5 : 0,
    options: drawOptions(dice, hasGuests),
    servers,
    senders,
    requests: drawRequests(dice, servers, senders, dialect),
    migrationsMs: hasGuests ? dice.several(1, 3, () => dice.below(BUSY_MS / 2)) : [],
    faults: dice.chance(12) ? [] : dice.several(1, 6, () => drawFault(dice, servers, senders)),
  }
}

/** Only correct variants are drawn. A migration needs aliens of its own. */
function drawOptions(dice: Dice, hasGuests: boolean): Plan['options'] {
  return {
    aliens: dice.pick(hasGuests ? [3, 4, 8] : [2, 2, 3, 4]),
    binding: dice.chance(25) ? 'checked' : 'unchecked',
    duplicateTable: dice.chance(15) ? 'kept' : 'volatile',
    orphanExtermination: dice.chance(20) ? 'on' : 'off',
    bulk: dice.pick(['blast', 'blast', 'window', 'stop-and-wait']),
    onError: dice.pick(['go-back-n', 'selective', 'whole']),
    replyJitterMs: dice.chance(15) ? 30 : 0,
    ...(dice.chance(10) && { liveness: 'probe', enquireMs: 100, probeMs: 100, silenceMs: 600 }),
  }
}

function drawRequests(
  dice: Dice,
  servers: Plan['servers'],
  senders: Plan['senders'],
  dialect: string,
): Request[] {
  const members = servers.filter(({ isMember }) => isMember).map(({ name }) => name)
  const work = (to: string): Hop => ({
    to,
    waitMs: dice.chance(55) ? 0 : dice.durationMs(),
    ...(dice.chance(35) && { move: dice.pick(['to', 'from'] as const) }),
    ...(dice.chance(25) && { repliesWithSegment: true }),
  })
  const asked = { pauseMs: 0, pages: 1, hops: [work(servers[0]?.name ?? '')] }
  const atServer = (): Hop => ({
    ...work(dice.pick(servers).name),
    ...(dice.chance(15) && { asks: 0 }),
  })
  const atGroup = (): Hop => ({
    ...work(GROUP),
    declinedBy: members.filter(() => dice.chance(35)),
    repliesLate: dice.chance(40),
  })
  // Only V's own transport can forward.
  const forwards = (): Hop[] =>
    dialect === 'v' && dice.chance(35) ? dice.several(1, 3, atServer) : []
  const own = senders.flatMap(({ name }) =>
    dice.several(3, 5, () => ({
      from: name,
      pauseMs: dice.chance(50) ? 0 : dice.durationMs(),
      pages: dice.pick([0, 1, 3, 3]),
      // Amoeba's GetPid returns a port.
      looksUp: dice.chance(10) && dialect !== 'amoeba',
      hops: [...forwards(), dice.chance(30) ? atGroup() : atServer()],
    })),
  )
  return [asked, ...own]
}

const PACKETS = [
  'SEND',
  'REPLY.',
  'REPLY.',
  'REPLY-PENDING',
  'FORWARD',
  'FORWARD',
  'NACK',
  'DATA',
  'DATA',
  'MOVE-',
  'GETPID-REPLY',
  '',
]

function drawFault(dice: Dice, servers: Plan['servers'], senders: Plan['senders']): Intervention[] {
  const time = (20 + dice.below(dice.pick([BUSY_MS / 10, BUSY_MS / 2]))) * NS_PER_MS
  const lengthMs = 1 + dice.durationMs()
  const [end, amount] = [time + lengthMs * NS_PER_MS, lengthMs * 1000]
  const host = dice.pick(HOSTS)
  const frame = `*/${dice.pick(PACKETS)}*`
  const victim = dice.pick([...servers, ...senders])
  const faults: Intervention[][] = [
    [{ time, action: 'reboot', target: host }],
    [{ time, action: 'reboot', target: dice.pick(senders).host }],
    [
      { time, action: 'crash', target: host },
      { time: end, action: 'reboot', target: host },
    ],
    [
      { time, action: 'isolate', target: host },
      { time: end + dice.pick([0, 650 * NS_PER_MS]), action: 'heal', target: 'cable' },
    ],
    [{ time, action: 'pause', target: host, amount }],
    [{ time, action: 'delay', target: frame, amount }],
    [{ time, action: 'delay', target: frame, amount }],
    [{ time, action: dice.pick(['lose', 'duplicate']), target: frame }],
    [{ time, action: 'destroy', target: `${victim.host}.${victim.name}` }],
  ]
  return dice.pick(faults)
}
