/** What the machines of a run can be asked to do. */
import { Station } from '../../simulation/hardware/ethernet/station.ts'
import { ask } from '../../simulation/kernel/process/user-calls.ts'
import type { Call, Offer, Offers } from '../../simulation/trace/calls.ts'
import type { Machine, Machines } from './build-machines.ts'

interface Service {
  readonly offer: Offer
  readonly ask: (call: Call) => void
}

const FRAME_BYTES = [8, 1518] as const

function stationServices(station: Station): Service[] {
  const { nic, load } = station
  const peers = nic.channel.stations.filter((each) => each !== nic)
  const usual = peers.find(({ address }) => address === station.to) ?? peers[0]
  if (load.isByHand === undefined || !usual) return []
  const args = [
    { name: 'to', usual: usual.name, choices: peers.map(({ name }) => name), isOptional: true },
    { name: 'bytes', usual: String(load.frameBytes), range: FRAME_BYTES, isOptional: true },
  ]
  const ask = ({ args: [to, bytes] }: Call): void =>
    station.send((peers.find(({ name }) => name === to) ?? usual).address, Number(bytes))
  return [{ offer: { name: 'send', label: 'Send a frame', args }, ask }]
}

/** If several processes offer one name, the first serves it. */
export function servicesOf(machine: Machine): Service[] {
  if (machine instanceof Station) return stationServices(machine)
  const all = machine.bootProcesses.flatMap((spec) => {
    const { operations } = spec
    return (operations?.offers ?? []).map((offer) => ({
      offer,
      ask: (call: Call) => operations && ask(machine, spec, operations, call),
    }))
  })
  return all.filter((each) => each === all.find(({ offer }) => offer.name === each.offer.name))
}

export function offersIn({ machines }: Machines): Offers | undefined {
  const entries = machines
    .map((machine) => [machine.name, servicesOf(machine).map(({ offer }) => offer)] as const)
    .filter(([, offers]) => offers.length > 0)
  return entries.length > 0 ? Object.fromEntries(entries) : undefined
}
