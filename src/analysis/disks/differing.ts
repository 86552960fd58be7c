/** Compares the disk contents of two runs at one instant. */
import type { RunSetup } from '../../simulation/trace/setup.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { rackAt } from './rack.ts'

export interface ComparedRun {
  readonly trace: Trace
  readonly setup: RunSetup
  /** The number of records up to the cursor. */
  readonly prefix: number
}

export interface BlockRow {
  /** For example, `commit flag, Disk 1 of F`. */
  readonly label: string
  readonly one: string
  readonly two: string
  readonly differs: boolean
}

/** Returns a row for every block that both runs have named. A machine in only one run is omitted. */
export function blockRows(one: ComparedRun, two: ComparedRun): readonly BlockRow[] {
  const second = blocksOf(two)
  return [...blocksOf(one)].flatMap(([label, words]): BlockRow[] => {
    const other = second.get(label)
    return other === undefined ? [] : [{ label, one: words, two: other, differs: words !== other }]
  })
}

function blocksOf({ trace, setup, prefix }: ComparedRun): ReadonlyMap<string, string> {
  const found = new Map<string, string>()
  const racks = setup.hosts.flatMap((host) => {
    const rack = rackAt(trace, host, prefix)
    return rack ? [{ host: host.name, rack }] : []
  })
  for (const { host, rack } of racks) {
    const of = racks.length > 1 ? ` of ${host}` : ''
    for (const disk of rack.disks)
      for (const { label, words } of disk.blocks)
        found.set(`${label}, ${disk.name.toLowerCase()}${of}`, words)
    found.set(`memory${of}`, rack.memory ? 'there' : 'lost')
  }
  return found
}
