/**
 * Narrows an invariant's reads to those that decided its failure. Code such as `len(set(entries)) <= 1` reads
 * everything, so the invariant is evaluated again without each entry or node: if it then holds, that one mattered.
 */

import { groupBy } from '../../../base/group-by.ts'
import type { Cluster, Machine } from '../cluster.ts'
import type { Invariant } from '../model.ts'
import { type Budget, evaluateAside } from '../side-evaluation.ts'
import type { Written } from './shadow.ts'

/** For all the violations of a run. */
export const NARROWING_STEPS = 2_000_000

/** What is hidden from the invariant: the equal entries of a history, or a node. */
export type Part = { readonly history: string; readonly indexes: Set<number> } | Machine

export function holdsWithout(
  cluster: Cluster,
  invariant: Invariant,
  parts: readonly Part[],
  budget: Budget,
): boolean {
  const entries = parts.filter((part) => 'history' in part)
  const nodes = parts.flatMap((part) => ('history' in part ? [] : part.state))
  const changes: Parameters<typeof evaluateAside>[3] = {
    history: (name) =>
      cluster
        .history(name)
        .filter((_, i) => !entries.some((part) => part.history === name && part.indexes.has(i))),
    states: (...args) => cluster.states(...args).filter((each) => !nodes.includes(each)),
  }
  return evaluateAside(cluster, invariant, budget, changes) === true
}

/** Whether the invariant holds once all of these parts are hidden. */
export type Matters = (parts: readonly Part[]) => boolean

/**
 * The parts that matter by themselves, and as many of the others as the failure needs, the last ones first. If P3
 * aborts while P1 and P2 commit, only P3 matters by itself, but one of the other two is the second half of the conflict.
 */
function decidingAmong<Each extends Part>(parts: readonly Each[], matters: Matters): Each[] {
  const others = parts.filter((part) => !matters([part]))
  if (others.length === parts.length) return []
  if (others.length < 2 || !matters(others)) return parts.filter((part) => !others.includes(part))
  const hidden: Each[] = []
  for (const part of others) if (!matters([...hidden, part])) hidden.push(part)
  return parts.filter((part) => !hidden.includes(part))
}

const sizeOf = (parts: readonly Part[]): number =>
  parts.reduce((sum, part) => sum + ('history' in part ? part.indexes.size : 1), 0)

/** Two nodes or entries are already a violating pair. If no single part matters, all of them are kept. */
export function narrowParts(
  writes: readonly Written[],
  partOf: (write: Written) => Part,
  matters: Matters,
): Written[] {
  const parts = new Set(writes.map(partOf))
  const groups = groupBy(parts, (part) => ('history' in part ? part.history : part.id.kind))
  const kept = new Set(
    [...groups.values()].flatMap((group) => {
      const deciding = sizeOf(group) > 2 ? decidingAmong(group, matters) : group
      return deciding.length > 0 ? deciding : group
    }),
  )
  // Of many equal entries, the first and the last tell everything.
  const byPart = groupBy(writes, partOf)
  return writes.filter((write) => {
    const part = partOf(write)
    const equal = byPart.get(part) ?? []
    return kept.has(part) && (!('history' in part) || write === equal[0] || write === equal.at(-1))
  })
}

export type Variable = readonly [machine: Machine, name: string]

/**
 * An invariant may stop before it reads the variable that is wrong. So each name that it read counts on every
 * node of that class without which it holds. If there is no such node, the variables are those that it read.
 */
export function decidingVariables(
  read: readonly Variable[],
  matters: Matters,
): readonly Variable[] {
  const names = [...new Set(read.map(([, name]) => name))].filter(
    (name) => name !== 'id' && name !== 'index',
  )
  const deciding = decidingAmong(
    [...new Set(read.map(([machine]) => machine))].reverse(),
    matters,
  ).reverse()
  if (deciding.length === 0) return read.filter(([, name]) => names.includes(name))
  // The node that it looked at last is the one at which it failed.
  const machines = new Set([...deciding, ...read.slice(-1).map(([machine]) => machine)])
  return [...machines].flatMap((machine) =>
    names
      .filter(
        (name) =>
          machine.state.fields.has(name) &&
          read.some(([{ id }, its]) => its === name && id.kind === machine.id.kind),
      )
      .map((name) => [machine, name] as const),
  )
}
