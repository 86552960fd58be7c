/** From a click on a fault to the first frame that shows it, against the last release. Needs dist/. */
import { withBrowser } from './browser.ts'
import { firstFrame, type Sample } from './first-frame.ts'
import { baseSite } from './released-site.ts'
import { detail, median, ratioRow } from './statistics.ts'

/** A lesson, the presses that lead to a step, and the machine that is crashed there. */
const FAULTS = [
  ['lost-reply', 0, 'S'],
  ['two-phase-commit', 2, 'P2'],
  ['raft-election', 1, 'S2'],
  // Its run has more than ten times the records of the others.
  ['hundred-workstations', 2, 'F1'],
] as const
const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 5)

export default async function bench(): Promise<void> {
  const other = baseSite()
  await withBrowser(['dist', other.folder], async (browser, sites) => {
    for (const fault of FAULTS) {
      const samples = sites.map((): Sample[] => [])
      for (let round = 0; round < ROUNDS; round++)
        for (const [i, site] of sites.entries())
          samples[i].push(await firstFrame(browser, site, fault))
      const [ours, base] = samples.map((each) => ({
        ms: median(each.map(({ ms }) => ms)),
        cpuMs: median(each.map(({ cpuMs }) => cpuMs)),
      }))
      const words = ({ ms, cpuMs }: Sample) => `${ms.toFixed(0)} ms, CPU ${cpuMs.toFixed(0)} ms`
      detail(`Fault to first frame, ${fault[0]}`, words(ours))
      detail('  in the other build', words(base))
      ratioRow(`Fault to first frame, ${fault[0]}, against ${other.name}`, ours.cpuMs / base.cpuMs)
    }
  })
}
