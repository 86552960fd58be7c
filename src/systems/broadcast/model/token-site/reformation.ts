/** Reformation: a site that suspects another collects a majority. The site with the longest history gets the token. */

import {
  Because,
  count,
  Emit,
  machineOf,
  type Pid,
  type Step,
} from '../../../../simulation/kernel/api.ts'
import { membersIn } from '../ordering/peer.ts'

import type { Fields } from './fields.ts'
import { enter } from './new-list.ts'
import type { Joined, Site } from './site.ts'

/** A list number includes its initiator's index, so two initiators never share one. */
const MEMBERS_MAX = 64
/** Calls without a majority before a site gives up, and lists of one run. */
const ATTEMPTS_MAX = 8
const LISTS_MAX = 60

export function* suspect(site: Site, who: number): Step {
  yield* Emit('suspected', { suspect: site.peers[who] as Pid })
  yield* Because(
    'calls for a new ring',
    `${machineOf(site.peers[who] as Pid)} has not answered its repeated attempts`,
  ).waitsFor(site.peers[who] as Pid)
  yield* call(site, who)
}

export function* call(site: Site, without: number, above = 0): Step {
  const round = Math.floor(Math.max(site.promised, site.list, above) / MEMBERS_MAX) + 1
  if (round > LISTS_MAX) return yield* site.leave('unstable')
  yield* promise(site, round * MEMBERS_MAX + site.me)
  site.joined = new Map([
    [site.me, { historyOf: site.historyOf, lastInOrder: site.history.lastInOrder }],
  ])
  site.without = without
  yield* invite(site)
}

/** From here on it takes no part in the old list. */
function* promise(site: Site, list: number): Step {
  site.promised = list
  site.joined = null
  site.announcing = false
  site.calls = 0
  site.awaitingData.clear()
  site.interruptCatchingUp()
  site.timers.stopAllExcept('nextMessage')
  yield* site.setToken(false)
}

function* invite(site: Site): Step {
  site.timers.start('reform', site.options.reformNs)
  yield* site.send('all', 'REFORM', site.aboutOwn('reform', site.promised), { list: site.promised })
}

export function* onReform(site: Site, from: number, { list }: Fields): Step {
  if (list <= site.list) return yield* announce(site, from)
  if (list < site.promised) return
  if (list > site.promised) {
    yield* promise(site, list)
    site.attempts = 0
  }
  yield* join(site)
}

function* join(site: Site): Step {
  site.timers.start('reform', 3 * site.options.reformNs)
  const { promised } = site
  yield* site.send(promised % MEMBERS_MAX, 'JOIN', site.aboutOwn('reform', promised), {
    list: promised,
  })
}

export function* onJoin(site: Site, from: number, { list, historyOf, lastInOrder }: Fields): Step {
  if (list <= site.list) return yield* announce(site, from)
  if (!site.joined || list !== site.promised) return
  site.joined.set(from, { historyOf, lastInOrder })
  const missing = site.peers.filter((_, i) => i !== site.without && !site.joined?.has(i))
  if (missing.length === 0) yield* conclude(site)
}

/** Retransmits REFORM, JOIN or NEW-LIST, and finally stops waiting. */
export function* reformOverdue(site: Site): Step {
  const isLast = ++site.calls > site.options.triesMax
  if (site.announcing) {
    if (isLast) return yield* suspect(site, site.first)
    site.timers.start('reform', site.options.reformNs)
    return yield* announce(site, 'all')
  }
  if (site.isListening) return
  if (!site.joined)
    return isLast ? yield* call(site, site.promised % MEMBERS_MAX) : yield* join(site)
  if (isLast) yield* conclude(site)
  else yield* invite(site)
}

function* conclude(site: Site): Step {
  const joined = site.joined as Map<number, Joined>
  const isMajority = 2 * joined.size > site.peers.length
  if (!isMajority && site.options.majority === 'required') {
    if (++site.attempts >= ATTEMPTS_MAX) return yield* site.leave('noMajority')
    site.calls = 0
    return yield* invite(site)
  }
  const first = site.options.newTokenSite === 'caller' ? site.me : longest(joined)
  const { historyOf, lastInOrder } = joined.get(first) as Joined
  const sites = [...joined.keys()].sort((one, other) => one - other)
  yield* enter(site, { list: site.promised, sites, first, base: lastInOrder, historyOf })
  yield* Because(
    `forms a new ring of ${count(sites.length, 'site')}`,
    sites.length === site.peers.length
      ? 'every site has joined'
      : isMajority
        ? `a majority of the ${site.peers.length} sites has joined`
        : 'this variant does not require a majority',
    'forms a ring',
  )
  site.announcing = first !== site.me
  site.calls = 0
  if (site.announcing) site.timers.start('reform', site.options.reformNs)
  yield* announce(site, 'all')
}

/** The site with the longest history of the latest list. */
function longest(joined: ReadonlyMap<number, Joined>): number {
  let best = -1
  let furthest: Joined = { historyOf: -1, lastInOrder: -1 }
  for (const [who, each] of joined) {
    const isLater = each.historyOf > furthest.historyOf
    if (
      !isLater &&
      (each.historyOf < furthest.historyOf || each.lastInOrder <= furthest.lastInOrder)
    )
      continue
    best = who
    furthest = each
  }
  return best
}

/** A token of the new list has been seen: its first site knows. */
export function heardOfToken(site: Site): void {
  if (!site.announcing) return
  site.announcing = false
  site.timers.stop('reform')
}

function* announce(site: Site, to: number | 'all'): Step {
  const fields = { stamp: site.base, next: site.first, historyOf: site.beganWith }
  yield* site.send(to, 'NEW_LIST', site.aboutOwn('reform', site.list), fields)
}

export function* onNewList(site: Site, fields: Fields): Step {
  const { list } = fields
  if (list <= site.list || list < site.promised) return
  const sites = membersIn(fields.sites)
  if (!sites.includes(site.me)) return yield* call(site, -1, list)

  yield* enter(site, {
    list,
    sites,
    first: fields.next,
    base: fields.stamp,
    historyOf: fields.historyOf,
  })
}
