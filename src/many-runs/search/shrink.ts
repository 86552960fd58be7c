/** Makes the faults of a failing run few and easy to read. Check, Show me and the sweeps share it. */

import { NS_PER_US } from '../../base/time-units.ts'
import { struckName } from '../../simulation/trace/actions.ts'
import { type Episode, type Intervention, machinesIn } from '../../simulation/trace/run-inputs.ts'

/** Removes items while `fails` stays true: first large blocks, then single ones, until none can be left out. */
export function shrink<T>(
  items: readonly T[],
  fails: (some: readonly T[]) => boolean,
): readonly T[] {
  let kept = items
  for (let size = kept.length; size > 0;) {
    const before = kept.length
    // From the end, because late faults are the least likely to matter.
    for (let end = kept.length; end > 0; end -= size) {
      const fewer = kept.toSpliced(Math.max(0, end - size), Math.min(size, end))
      if (fails(fewer)) kept = fewer
    }
    if (size > 1 || kept.length === before) size = size === 1 ? 0 : Math.ceil(size / 2)
  }
  return kept
}

type Fails = (some: readonly Episode[]) => boolean

/** Times are rounded to the first of these that will do, ns. */
const GRAINS = [1e7, 1e6, 1e5]

/** Other faults that are easier to read, the best first. */
function plainerFaults(episode: Episode, canLose: boolean): Episode[] {
  const [fault, ...repair] = episode as [Intervention, ...Intervention[]]
  const { time, action, target } = fault
  const [reboot] = repair
  if (action === 'crash' && reboot) return [[{ ...reboot, time }], [reboot]]
  const loss = canLose ? [[{ time, action: 'lose' as const, target }]] : []
  if (action === 'crash-before') return [...loss, ...(reboot ? [[reboot]] : [])]
  if (action === 'delay') return loss
  if (action === 'hold') return [...loss, [{ ...fault, action: 'delay' }]]
  const side = action === 'isolate' ? machinesIn(target) : []
  if (side.length < 2) return []
  const smaller = [...side, ...side.map((name) => side.filter((each) => each !== name).join())]
  return smaller.map((each) => [{ ...fault, target: each }, ...repair])
}

/** Durations are only shortened, because a claim may bound them. */
function rounded(episode: Episode, at: number, field: 'time' | 'amount'): Episode[] {
  const fault = episode[at]
  if (!fault || fault.cut !== undefined) return []
  const { time, action, amount = 0 } = fault
  if (field === 'amount' && !['delay', 'hold', 'pause', 'stall'].includes(action)) return []
  const candidates = GRAINS.flatMap((ns) =>
    field === 'time'
      ? [Math.floor(time / ns) * ns, Math.ceil(time / ns) * ns]
      : [amount - (amount % (ns / NS_PER_US))].filter((us) => us > 0),
  )
  const own = candidates.indexOf(fault[field] as number)
  return [...new Set(own < 0 ? candidates : candidates.slice(0, own))]
    .map((value) => episode.with(at, { ...fault, [field]: value }))
    .filter(([first, second]) => !second || (first as Intervention).time < second.time)
}

function replaced(
  episodes: readonly Episode[],
  fails: Fails,
  choices: (episode: Episode) => Episode[],
): readonly Episode[] {
  return episodes.reduce(
    (kept, episode, i) =>
      choices(episode)
        .map((other) => kept.with(i, other))
        .find(fails) ?? kept,
    episodes,
  )
}

/** Replaces two partitions of the same machines by one that spans both, as long as that still fails. */
function joined(episodes: readonly Episode[], fails: Fails): readonly Episode[] {
  for (const [i, [fault, repair]] of episodes.entries()) {
    if (fault?.action !== 'isolate' || !repair) continue
    const startOf = ([first]: Episode): number =>
      first?.action === fault.action && first.target === fault.target ? first.time : -1
    const [next] = episodes
      .filter((each) => startOf(each) > fault.time)
      .sort((a, b) => startOf(a) - startOf(b))
    const fewer = next && episodes.with(i, next.with(0, fault)).filter((each) => each !== next)
    if (fewer && fails(fewer)) return joined(fewer, fails)
  }
  return episodes
}

/** One heal ends all partitions, and leaves the next one nothing to do. The faults are in the order of their times. */
export function withoutIdleHeals(faults: readonly Intervention[]): Intervention[] {
  const changes = faults.filter(({ action }) => action === 'isolate' || action === 'heal')
  const idle = changes.filter(
    ({ action }, i) => action === 'heal' && changes[i - 1]?.action === 'heal',
  )
  return faults.filter((each) => !idle.includes(each))
}

/** If a crash before or after the handler will do, its place among the sends would only mislead. Each crash between sends has its handler's time. */
export function withPlainCrashes(
  faults: readonly Intervention[],
  fails: (some: readonly Intervention[]) => boolean,
): Intervention[] {
  return faults
    .reduce(
      (kept, fault, i) => {
        if (fault.action !== 'crash-before') return kept
        const target = struckName(fault)
        const times = [fault.time, fault.time - NS_PER_US].filter((time) => time >= 0)
        const crashes = times.map((time) => kept.with(i, { time, action: 'crash', target }))
        return crashes.find(fails) ?? kept
      },
      [...faults],
    )
    .sort((a, b) => a.time - b.time)
}

/** The fewest and plainest faults that still fail: a reboot for an outage, a loss for a delay, a smaller partition. */
export function fewestFaults(
  episodes: readonly Episode[],
  fails: Fails,
  canLose: boolean,
): readonly Episode[] {
  const few = shrink(episodes, fails)
  const plain = joined(
    replaced(few, fails, (episode) => plainerFaults(episode, canLose)),
    fails,
  )
  return plain === few ? few : shrink(plain, fails)
}

/** Rounds times and durations. No fault can be left out of the result. */
export function roundFaults(episodes: readonly Episode[], fails: Fails): readonly Episode[] {
  let kept = replaced(episodes, fails, (episode) => rounded(episode, 0, 'amount'))
  for (const at of [0, 1]) kept = replaced(kept, fails, (episode) => rounded(episode, at, 'time'))
  return kept === episodes ? kept : shrink(joined(kept, fails), fails)
}
