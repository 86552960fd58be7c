/**
 * A guest keeps its logical host when it migrates, so the machine that gave out the number must not give it out again.
 * That machine does not see the guest end. When its numbers grow scarce, it therefore broadcasts WHERE, and each guest
 * that still exists answers HERE. The numbers of the others are free again (this protocol is ours).
 */
import type { Frame } from '../../hardware/ethernet/frame.ts'
import { IgnoreReason } from '../../trace/kinds.ts'
import type { Kernel } from '../kernel.ts'
import { NO_PROCESS, pidOf } from '../process/pid.ts'
import type { Process } from '../process/process.ts'
import { Exchange } from '../v/exchange.ts'
import { ignore, type Packet } from '../v/packets.ts'
import { transmit } from '../v/transmit.ts'
import { FIRST_OF_GUESTS, sendHere } from './rebinding.ts'

/** How many guest logical hosts one machine can allocate. The numbers are reused in rotation. */
export const GUESTS_EACH = 32

/** Each machine allocates from its own range. On the 3 Mb Ethernet, the upper byte must be the station's address. */
export function firstGuestOf({
  logicalHost,
  network,
}: Pick<Kernel, 'logicalHost' | 'network'>): number {
  return network.preset.addressBytes === 1
    ? logicalHost + 1
    : FIRST_OF_GUESTS + logicalHost * GUESTS_EACH
}

export const isInRange = (first: number, logicalHost: number): boolean =>
  logicalHost >= first && logicalHost < first + GUESTS_EACH

/** Reserves a guest's number at the machine where it began, as soon as a copy may exist elsewhere. */
export function noteEmigrant(kernel: Kernel, logicalHost: number): void {
  if (!isInRange(firstGuestOf(kernel), logicalHost)) return
  if (!kernel.emigrants.has(logicalHost)) kernel.departures++
  kernel.emigrants.set(logicalHost, kernel.sim.now)
}

/**
 * The kernel asks before it has run out, because a few numbers would each be reused at once, and a late Destroy of one
 * program could then hit the next.
 */
export function manyHaveLeft({ departures }: Kernel): boolean {
  return departures >= GUESTS_EACH / 2
}

/** While the kernel asks, `waiting` holds what to do when it has finished. */
const search = (): { waiting: (() => void)[] | null } => ({ waiting: null })

/** One bit for each number of the machine's range whose emigrant has not answered: 0b101 for the first and the third. */
function unheardSince(kernel: Kernel, sinceNs: number): number {
  const unheard = [...kernel.emigrants].filter(([, heardNs]) => heardNs < sinceNs)
  return unheard.reduce((bits, [number]) => bits | (1 << (number - firstGuestOf(kernel))), 0) >>> 0
}

/**
 * Many answers at once overflow the receive buffers, so each WHERE asks only for the missing ones. The search ends once
 * a WHERE and all of its retransmissions have brought no new answer.
 */
export function askForEmigrants(kernel: Kernel, asker: Process, then: () => void = () => {}): void {
  const state = kernel.volatile(search)
  if (state.waiting) return void state.waiting.push(then)
  const waiting = [then]
  state.waiting = waiting
  kernel.departures = 0
  const { sim, options, network } = kernel
  const beganNs = sim.now
  const exchange = new Exchange(sim, asker.entity, 'where', ++asker.queries)
  const ask = (retries: number): void => {
    const unheard = unheardSince(kernel, beganNs)
    if (retries > options.retriesMax) {
      state.waiting = null
      releaseSilent(kernel, beganNs)
      for (const action of waiting) action()
      return
    }
    transmit(kernel, {
      type: 'WHERE',
      sequence: 0,
      from: kernel.server,
      to: NO_PROCESS,
      argument: firstGuestOf(kernel),
      wantedGuests: unheard,
      message: null,
      exchange,
      address: network.preset.broadcast,
      handedOver: () =>
        void kernel.after(options.retransmitNs, () =>
          ask(unheardSince(kernel, beganNs) === unheard ? retries + 1 : 0),
        ),
    })
  }
  ask(0)
}

/**
 * The next owner of a number counts as a reboot of that logical host. Its requests then differ from those of the
 * emigrant, whose sequence numbers this kernel does not know.
 */
function releaseSilent(kernel: Kernel, sinceNs: number): void {
  const { emigrants, environments, guestBoots } = kernel
  for (const [logicalHost, heardNs] of emigrants) {
    if (heardNs >= sinceNs || environments.has(logicalHost)) continue
    emigrants.delete(logicalHost)
    guestBoots.set(logicalHost, kernel.bootOf(pidOf(logicalHost, 0)) + 1)
  }
}

export function onWhere(kernel: Kernel, packet: Packet, frame: Frame): void {
  const guests = [...kernel.environments.values()].filter(
    ({ logicalHost, elsewhere }) =>
      !elsewhere &&
      isInRange(packet.argument, logicalHost) &&
      (packet.wantedGuests >>> (logicalHost - packet.argument)) & 1,
  )
  if (guests.length === 0) return ignore(kernel, frame, IgnoreReason.notMine)
  for (const { logicalHost } of guests)
    sendHere(kernel, pidOf(logicalHost, 1), packet.exchange, frame.from)
}
