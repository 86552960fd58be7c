/** Named process groups. Each kernel knows only its own members, so a command learns of them from their replies. */

import type { Pid, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  count,
  DestroyAll,
  Emit,
  GetTime,
  message,
  NO_PROCESS,
  NS_PER_MS,
  Send,
  withStandardNames,
} from '../../../../simulation/kernel/api.ts'
import {
  FILE_SERVERS_GROUP,
  GROUP_ACTIONS,
  groupNameProblem,
  groupTextProblem,
  NAME_OF_MACHINE,
} from '../../../../simulation/trace/shell-commands.ts'
import { FAILS, FAULT, Rule } from '../../records.ts'
import { announceEffect } from '../files/fences.ts'
import { MEMBERS_PER_HOST_MAX, Membership } from '../jobs/member.ts'
import { Request } from '../protocol.ts'
import { gather, PATIENCE_NS, repliesAfter } from '../rpc.ts'
import { CommandError, Refusal } from '../syntax.ts'
import { GROUP_NAMES_MAX, HostName, SiteHost, WellKnownGroup } from '../system-calls.ts'
import type { Command, Ending, Io } from './io.ts'

type Action = (typeof GROUP_ACTIONS)[number]

const STOPPED_WAITING = 'Stopped waiting: nobody holds a member list.'

const usage = (form: string): Refusal => new Refusal(`usage: group ${form}`)

function* groupNamed(name: string): Step<Pid> {
  // A rename must change no outcome, so only a standard name is taken.
  const host = yield* SiteHost(name)
  const isTaken = host && withStandardNames(host.name).toLowerCase() === name
  const problem = groupNameProblem(name) ?? (isTaken && NAME_OF_MACHINE)
  if (problem) throw new Refusal(`${name}: ${problem}`)
  const group = yield* WellKnownGroup(name)
  if (group === NO_PROCESS)
    throw new Refusal(`${name}: a session can name at most ${GROUP_NAMES_MAX} groups`)
  return group
}

/** Checks all the hosts before any is asked. */
function* hostsNamed(words: readonly string[]): Step<Set<string>> {
  const names = new Set<string>()
  for (const word of words.length > 0 ? words : [yield* HostName()]) {
    const host = yield* SiteHost(word)
    if (!host) throw new Refusal(`${word}: unknown host`)
    if (host.role !== 'workstation' && host.role !== 'pool')
      throw new Refusal(
        `${host.name} is a ${host.label ?? host.role.replace('-', ' ')}; only workstations and processors run members`,
      )
    names.add(host.name)
  }
  return names
}

/** Asks each host's manager to start or end its member. A host that fails does not stop the others. */
function* changeMembers(io: Io, action: 'join' | 'leave', args: readonly string[]): Ending {
  const name = args[0]?.toLowerCase()
  if (name === undefined) throw usage(`${action} NAME [HOST...]`)
  const hosts = yield* hostsNamed(args.slice(1))
  const group = yield* begin(io, action, name)
  const [code, changed, unchanged] =
    action === 'join'
      ? [Request.joinGroup, 'has joined', 'is already a member of']
      : [Request.leaveGroup, 'has left', 'is not a member of']
  let [answers, isFault] = [0, false]
  for (const host of hosts) {
    const found = yield* Send(io.session.managers, message(Request.whoIsWilling, 0, host))
    const reply = found.message && (yield* Send(found.from, message(code, group, name))).message
    if (!reply) {
      isFault = true
      yield* Because(`gives up on ${host}`, 'it does not answer', `${FAILS}${host} does not answer`)
      const outcome = found.message
        ? `it may have ${changed.slice(4)}`
        : 'nothing has changed there'
      io.warn(`${host} does not answer; ${outcome}`)
    } else if (reply.value === Membership.full)
      io.warn(`${host} has no room: a host can be in ${MEMBERS_PER_HOST_MAX} groups`)
    else {
      const isChanged = reply.value === Membership.changed
      if (isChanged) answers++
      io.print(`${host} ${isChanged ? changed : unchanged} ${name}`)
    }
  }
  yield* Emit('groupAnswered', { answers })
  return isFault ? FAULT : undefined
}

/** Returns the group. Whatever changes a member must not be repeated if this program is lost. */
function* begin({ session }: Io, action: Action, typed: string): Step<Pid> {
  // As with a machine's name, the case does not matter.
  const name = typed.toLowerCase()
  const isFileServers = name === FILE_SERVERS_GROUP && action === 'members'
  const group = (isFileServers && session.volumes[0]?.group) || (yield* groupNamed(name))
  if (action !== 'members') yield* announceEffect(session)
  yield* Emit('groupAddressed', { action, group: name })
  return group
}

function* requireAnswers(name: string, answers: number): Step {
  yield* Emit('groupAnswered', { answers })
  if (answers > 0) return
  yield* Because('gives up', `no member of ${name} answers`, `${FAILS}no reply`)
  throw new CommandError(`${name}: no reply; it has no members, or the messages were lost`)
}

function* stopWaiting(name: string): Step {
  yield* Because(
    'stops waiting for replies',
    `none has come for ${PATIENCE_NS / NS_PER_MS} ms, and nobody holds the list of the members of ${name}`,
    Rule.stopsWaiting,
  )
}

function* send(io: Io, args: readonly string[]): Step {
  const wantsAll = args[0] === '-a'
  const [name, ...words] = args.slice(wantsAll ? 1 : 0)
  const text = words.join(' ')
  if (name === undefined || name.startsWith('-') || text.trim() === '')
    throw usage('send [-a] NAME TEXT')
  const problem = groupTextProblem(text)
  if (problem) throw new Refusal(problem)
  const group = yield* begin(io, 'send', name)
  const sentMs = Math.floor((yield* GetTime()) / NS_PER_MS)
  const request = message(Request.groupText, sentMs, text)
  const replies = yield* gather(group, request, wantsAll ? undefined : 1)
  yield* requireAnswers(name, replies.length)
  io.print(...replies.map((reply) => `${reply.message.text} has received “${text}”`))
  if (!wantsAll) return
  yield* stopWaiting(name)
  io.print(STOPPED_WAITING)
}

function* members(io: Io, [name, extra]: readonly string[]): Step {
  if (name === undefined || extra !== undefined) throw usage('members NAME')
  const isFileServers = name.toLowerCase() === FILE_SERVERS_GROUP
  const code = isFileServers ? Request.locateServer : Request.whoIsMember
  const replies = yield* gather(yield* begin(io, 'members', name), message(code))
  yield* requireAnswers(name, replies.length)
  yield* stopWaiting(name)
  io.print(replies.map((reply) => reply.message.text).join(' '))
}

function* kill(io: Io, [name, extra]: readonly string[]): Step {
  if (name === undefined || extra !== undefined) throw usage('kill NAME')
  const replies = yield* repliesAfter(yield* DestroyAll(yield* begin(io, 'kill', name)))
  const killed = replies.reduce((sum, reply) => sum + reply.message.value, 0)
  yield* requireAnswers(name, killed)
  yield* stopWaiting(name)
  io.print(`Killed at least ${count(killed, 'member')} of ${name}`)
}

const ACTIONS: Readonly<Record<Action, (io: Io, args: readonly string[]) => Ending>> = {
  join: (io, args) => changeMembers(io, 'join', args),
  leave: (io, args) => changeMembers(io, 'leave', args),
  send,
  members,
  kill,
}

export const group: Command = {
  writes: true,
  run(io, [word, ...args]) {
    const action = GROUP_ACTIONS.find((each) => each === word)
    if (!action) throw usage(`${GROUP_ACTIONS.join('|')} NAME ...`)
    return ACTIONS[action](io, args)
  },
}
