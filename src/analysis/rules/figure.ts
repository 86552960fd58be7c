/** The figure of the rules, with each machine's tag on the one that it last followed. */

import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import { countWhile } from '../../base/search.ts'
import type { EntityId } from '../../simulation/trace/record.ts'
import type { RulePiece, RunRule } from '../../simulation/trace/run-rules.ts'
import type { LessonModel } from '../lesson/model.ts'
import { machineName } from '../lesson/work.ts'
import { type Following, followingsOf, hostsOfRole, litFollowingsOf } from './followings.ts'

export interface PlacedRule
  extends Pick<RunRule, 'id' | 'number' | 'part' | 'pieces' | 'isChanged' | 'isNeeded'> {
  /** The machines that followed it last. */
  readonly tags: readonly string[]
  readonly isLit: boolean
  /** The run shows no use of it, before the cursor or after. */
  readonly isUnused: boolean
}

export interface PlacedRole {
  readonly name: string
  /** All the machines whose tags may stand on its rules. */
  readonly machines: readonly string[]
  readonly rules: readonly PlacedRule[]
}

export interface Rules {
  readonly type: 'rules'
  readonly roles: readonly PlacedRole[]
  readonly details: readonly (readonly RulePiece[])[]
  /** Says that nobody has written rules for these parameters. There are then no roles. */
  readonly note?: string | undefined
}

const followingsByHost = cached((model: LessonModel) =>
  groupBy(followingsOf(model), ({ host }) => host),
)

const usedRules = cached(
  (model: LessonModel) => new Set(followingsOf(model).map(({ rule }) => rule)),
)

/** A changed rule may be what the run lacks. A standing rule, or a limit of the model, applies without any evidence. */
const mayBeUnused = ({ isChanged, isStanding, part }: RunRule): boolean =>
  !isChanged && !isStanding && part !== 'simulation'

/** The last of a list that has happened, unless its machine has crashed since. */
function latestOf(
  { outages }: LessonModel,
  followings: readonly Following[],
  prefix: number,
): Following | undefined {
  const latest = followings[countWhile(followings, ({ record }) => record < prefix) - 1]
  const isErased = outages.some(
    ({ host, at }) => host === latest?.host && at >= latest.record && at < prefix,
  )
  return isErased ? undefined : latest
}

/** The rules after the first `prefix` records. */
export function rulesAt(model: LessonModel, prefix: number): Rules {
  const { roles = [], details = [], note } = model.setup.rules ?? {}
  const lit = latestOf(model, litFollowingsOf(model), prefix)?.rule
  const ruleOf = (host: EntityId): string | undefined =>
    latestOf(model, followingsByHost(model).get(host) ?? [], prefix)?.rule
  return {
    type: 'rules',
    note,
    details,
    roles: roles.map((role) => {
      const hosts = hostsOfRole(model, role)
      const machines = hosts.map((host) => machineName(model, host))
      const places = hosts.map(ruleOf)
      const rules = role.rules.map((rule) => {
        const { id, number, part, pieces, isChanged, isNeeded } = rule
        const tags = machines.filter((_, i) => places[i] === id)
        const isUnused = mayBeUnused(rule) && !usedRules(model).has(id)
        return { id, number, part, pieces, isChanged, isNeeded, tags, isLit: id === lit, isUnused }
      })
      return { name: role.name, machines, rules }
    }),
  }
}
