/** The decisions that the whole system's records tell. Its programs state the others. */

import type { Decision, Lesson, RecordIndex, Trace, WorkDraft } from '../../../analysis/api.ts'
import {
  tellUnnoticedWrites,
  unnoticedWrites,
} from '../../transactions/analysis/unnoticed-writes.ts'
import { FAILS, silentHostRule } from '../records.ts'
import type { Activity } from './activity.ts'
import { namedGroupsOf } from './named-groups.ts'
import { hostsOf, secondSiteOf } from './stage-plan.ts'
import { attemptName, type Transaction, transactionsOf } from './transactions.ts'
import { byMachine, isBuild, listOrCount, quotedLine } from './work.ts'

export const commitPointOf = ({ decisions }: Transaction): RecordIndex | undefined =>
  decisions.find(({ source, decision }) => source === 'votes' && decision === 'commit')?.index

/** Empty if the system has only one site. */
function atSitesOf(lesson: Lesson, servers: readonly string[]): string {
  const remote = secondSiteOf(lesson)?.machines.filter((name) => servers.includes(name))
  if (!remote) return ''
  if (remote.length === 0) return ' at the first site'
  return remote.length === servers.length ? ' at the second site' : ' at each site'
}

/** The participants are whichever servers answer. If a server of their site is left out, they must be a majority. */
function commitReason(lesson: Lesson, voters: readonly string[]): string {
  const names = listOrCount(voters, 'servers')
  if (voters.length === 1) return `the only participant (${names}) has sent it a YES`
  const remote = secondSiteOf(lesson)?.machines ?? []
  const isOneLeftOut = hostsOf(lesson, 'file-server').some(
    (name) =>
      !voters.includes(name) &&
      voters.some((voter) => remote.includes(voter) === remote.includes(name)),
  )
  const majority = isOneLeftOut ? `, and they are a majority${atSitesOf(lesson, voters)}` : ''
  return `every participant (${names}) has sent it a YES${majority}`
}

/**
 * An explanation lists a commit under a headline that may be another command's, so the commit names its own. A build and an
 * explicit transaction are known by their files. A name such as T2 would not do, because it may differ between two runs.
 */
function commitAct(trace: Trace, { writes, command, isExplicit }: Transaction): string {
  const act = `commits its change to ${listOrCount(writes, 'files')}`
  return isExplicit || isBuild(trace, command) ? act : `${act} for ${quotedLine(trace, command)}`
}

function describeCommits(lesson: Lesson, work: WorkDraft): void {
  const commits = new Map<RecordIndex, Pick<Decision, 'act' | 'reason'>>()
  for (const transaction of transactionsOf(lesson.trace)) {
    const { ids } = transaction
    const at = commitPointOf(transaction)
    if (at === undefined) continue

    const votes = transaction.votes.filter((vote) => vote.name === ids.at(-1) && vote.index < at)
    const voters = [...new Set(votes.map(({ host }) => host))].sort(byMachine(lesson.trace))
    const reason = commitReason(lesson, voters)
    commits.set(at, { act: commitAct(lesson.trace, transaction), reason })
  }
  work.reword((each) => ({ ...each, ...commits.get(each.at) }))
}

/** A placement is seen on the stage, and a commit sums up its servers' steps, unless one of them had to ask for the outcome. */
function markRoutine(lesson: Lesson, work: WorkDraft): void {
  const inquiries = new Set(lesson.records('inquired').map(({ name }) => name))
  const steps = new Set(
    transactionsOf(lesson.trace)
      .flatMap(({ votes, decisions, coordinator }) => [
        ...votes.filter(({ vote }) => vote === 'yes'),
        ...decisions.filter(
          ({ host, name, decision }) =>
            host !== coordinator && decision === 'commit' && !inquiries.has(name),
        ),
      ])
      .map(({ index }) => index),
  )
  for (const { index } of lesson.records('hostNamed')) steps.add(index)
  work.reword((each) => (steps.has(each.at) ? { ...each, isRoutine: true } : each))
}

/**
 * A server that restarts finds every earlier transaction in its log, so each of its decisions names the one that it is about.
 * So does the end of a doubt that a restart or an inquiry has prolonged. That sets it apart from the same server's commit in a
 * run without the fault, and an explanation therefore lists it.
 */
function nameRecoveries(lesson: Lesson, work: WorkDraft): void {
  const changes = new Map<RecordIndex, { readonly ending: string; readonly isRoutine: boolean }>()
  const doubts = new Set<string>()
  for (const record of lesson.records('recovered', 'inquired', 'decided')) {
    const { type, index, host } = record
    const [name, doubt] = [attemptName(lesson.trace, record.name), `${host} ${record.name}`]
    if (!hostsOf(lesson, 'file-server').includes(host)) continue
    if (type === 'inquired') doubts.add(doubt)
    else if (type === 'decided') {
      if (doubts.has(doubt)) changes.set(index, { ending: name, isRoutine: false })
    } else if (record.state === 'prepared') {
      doubts.add(doubt)
      changes.set(index, { ending: `about ${name}`, isRoutine: false })
    } else changes.set(index, { ending: `of ${name}`, isRoutine: true })
  }
  work.reword((each) => {
    const change = changes.get(each.at)
    return change
      ? { ...each, act: `${each.act} ${change.ending}`, isRoutine: change.isRoutine }
      : each
  })
}

/** A program hears only that no manager answers. It cannot know that a machine such as a file server never has one. */
export function withUnfitHost({ setup }: Lesson): (decision: Decision) => Decision {
  const managers = Object.entries(setup.programs ?? {}).filter(
    ([, { program }]) => program === 'task-manager',
  )
  const hasManager = (host: string): boolean =>
    managers.some(([identity]) => identity.startsWith(`${host}.`))
  const unfit = new Map(
    setup.hosts.flatMap(({ name }) =>
      hasManager(name) ? [] : [[silentHostRule(name).toLowerCase(), name] as const],
    ),
  )
  return (decision) => {
    const host = unfit.get(decision.rule.toLowerCase())
    if (!host) return decision
    const reason = `the command names ${host}, which runs no programs`
    return { ...decision, reason, rule: `${FAILS}${host} runs no programs` }
  }
}

export function describeReasons(
  lesson: Lesson,
  work: WorkDraft,
  programs: readonly Activity[],
): void {
  describeCommits(lesson, work)
  work.reword(withUnfitHost(lesson))
  markRoutine(lesson, work)
  nameRecoveries(lesson, work)
  for (const { index, host, vote } of transactionsOf(lesson.trace).flatMap(({ votes }) => votes))
    if (vote === 'yes')
      work.timing(index, host, 'waits in doubt', 'after voting YES it may not decide alone')
  // The picture numbers the transactions differently from the log.
  const writes = unnoticedWrites(lesson).map((each) => ({
    ...each,
    contents: each.contents.replace(/^T\d+ /, ''),
  }))
  tellUnnoticedWrites(work, writes)

  const previous = new Map<string, RecordIndex>()
  for (const { index, host, entity } of lesson.records('crash')) {
    const since = previous.get(host) ?? 0
    previous.set(host, index)
    const lost = programs
      .filter(
        (each) => each.host === host && since < each.from && each.from < index && index <= each.to,
      )
      .map(({ label }) => `“${label}”`)
    const open = transactionsOf(lesson.trace).find(
      ({ isExplicit, to }) => isExplicit && to === index,
    )
    const groups = namedGroupsOf(lesson.trace)
      .filter(({ members }) => members.some(({ end }) => end === index))
      .map(({ name }) => name)
    if (groups.length > 0)
      work.because(
        index,
        host,
        `drops out of ${listOrCount(groups, 'groups')}`,
        'a member is a process, which a restart does not bring back',
      )
    if (open)
      work.because(
        index,
        host,
        `loses ${open.name}`,
        'a transaction’s changes are only in memory until “commit”',
      )
    else if (lost.length > 0)
      work.because(
        index,
        host,
        `loses ${listOrCount(lost, 'programs')}`,
        'a running program exists only in memory',
      )
    else if (lesson.processes('run-server').some((each) => lesson.trace.parentOf(each) === entity))
      work.because(
        index,
        host,
        'loses only its table of loads',
        'the run server keeps no other state',
      )
    else if (groups.length === 0 && hostsOf(lesson, 'pool').includes(host))
      work.because(index, host, 'loses no work', 'it is running no program at that moment')
  }
}
