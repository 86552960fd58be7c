/** The programs of the client cache: user, callback handler and server. */

import type { Arguments, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  awaitTime,
  Delay,
  defineProgram,
  FAN_OUT,
  IfLost,
  NO_PROCESS,
  Note,
  Random,
  SharedMemory,
  Show,
} from '../../../simulation/kernel/api.ts'
import { sessionOperations } from './client-cache/by-hand.ts'
import { ClientCache, type Copy, POLICIES } from './client-cache/cache.ts'
import { receiveCallbacks } from './client-cache/callbacks.ts'
import { cacheServer } from './client-cache/server.ts'
import { HEADER_BYTES } from './client-cache/versions.ts'

/** Before the random workload, the first user writes this file and the others read it. */
const SHARED = 0
const LOOKS_MS = [1000, 3000, 6000]
const SAVES_MS = [2000, 5000]
const WORK_MS = 7000
/** Staggers the users. */
const APART_NS = 150_000_000
const OWN_FILES = 2

interface Use extends Arguments<typeof USER_ARGS> {
  readonly self: Pid
  readonly timeoutNs: number
  readonly callbacks: Pid
  readonly place: number
  readonly fileBytes: number
  /** Mean time between opens. */
  readonly everyMicros: number
}

const cachesByUser = (): Map<Pid, Map<number, Copy>> => new Map()

function* userOf(use: Use): Step<User> {
  const caches = yield* SharedMemory(cachesByUser)
  const copies = caches.get(use.self) ?? new Map<number, Copy>()
  caches.set(use.self, copies)
  const cache = new ClientCache(use, yield* Allocate(use.fileBytes), copies)
  return { cache, place: use.place, saved: 0 }
}

export function* cacheUser(use: Use): Program {
  if (use.byHand) return
  const user = yield* userOf(use)
  yield* IfLost(
    () => !user.cache.isEmpty && ['loses its cache', 'it kept its copies only in memory'],
  )
  const saves = use.place === 0
  for (const ms of saves ? SAVES_MS : LOOKS_MS) {
    if (!(yield* awaitTime(ms * 1e6 + (saves ? 0 : use.place * APART_NS)))) continue
    yield* (saves ? edit : look)(user, SHARED)
  }
  yield* awaitTime(WORK_MS * 1e6 + use.place * APART_NS)
  for (let n = 1; n <= use.opens; n++) {
    yield* Delay((yield* Random(2 * use.everyMicros)) * 1000)
    const shared = (yield* Random(100)) < use.sharedPercent
    const own = 1 + use.place * OWN_FILES + (yield* Random(OWN_FILES))
    const changes = (yield* Random(100)) < use.savePercent
    yield* (changes ? edit : look)(user, shared ? SHARED : own)
    yield* Show('opens', n)
  }
}

interface User {
  readonly cache: ClientCache
  readonly place: number
  saved: number
}

function* look({ cache }: User, file: number): Step<Copy | null> {
  const copy = yield* cache.open(file)
  if (!copy) yield* Note(`File ${file} cannot be opened`)
  return copy
}

/** Opens a file, changes all of it, and closes it. */
function* edit(user: User, file: number): Step<void> {
  const copy = yield* look(user, file)
  if (!copy) return
  const bytes = copy.bytes.slice()
  const mark = ++user.saved * 64 + user.place
  for (let i = HEADER_BYTES; i < bytes.length; i++) bytes[i] = (mark + (i % 251)) & 0xff
  new DataView(bytes.buffer).setUint32(HEADER_BYTES, file * 0x10000 + mark)
  yield* save(user, file, bytes)
}

function* save({ cache }: User, file: number, bytes: Uint8Array): Step<boolean> {
  const isSaved = yield* cache.save(file, bytes)
  if (!isSaved) yield* Note(`File ${file} may not be saved`)
  return isSaved
}

const USER_ARGS = {
  server: arg.process('the file server'),
  promises: arg.process('this machine’s callback handler'),
  users: arg.processes('all users; the first of them saves the shared file'),
  policy: arg.oneOf(POLICIES, 'validation policy'),
  timeoutSeconds: arg.number('time to live, s', 30),
  fileKB: arg.number('size of each file, KB', 4),
  opens: arg.number('random opens after the fixed ones', 40),
  opensPerMinute: arg.number('opens in a minute', 60),
  sharedPercent: arg.number('opens that are of the shared file', 5),
  savePercent: arg.number('opens after which it is saved', 20),
  byHand: arg.BY_HAND,
}

const settingsOf = (args: Arguments<typeof USER_ARGS>, self: Pid): Use => ({
  ...args,
  self,
  timeoutNs: Math.round(args.timeoutSeconds * 1e9),
  callbacks: args.promises,
  place: args.users.indexOf(self),
  fileBytes: Math.round(args.fileKB * 1024),
  everyMicros: Math.round(60e6 / args.opensPerMinute),
})

export const cacheUserProgram = defineProgram({
  name: 'cache-user',
  args: USER_ARGS,
  create: (args, self) => cacheUser(settingsOf(args, self)),
  operations: (args, self) =>
    sessionOperations('abcdef'[args.users.indexOf(self)] ?? 'x', function* () {
      const user = yield* userOf(settingsOf(args, self))
      return { open: () => look(user, SHARED), save: (bytes) => save(user, SHARED, bytes) }
    }),
})

export const callbacksProgram = defineProgram({
  name: 'promises',
  args: {
    group: arg.process('the group of callback handlers'),
    acknowledge: arg.flag('whether invalidations are acknowledged', 'on'),
    checkNotices: arg.flag(
      'whether it refuses a callback that was asked for before the latest RESTARTED',
      'on',
    ),
  },
  create: (args) => receiveCallbacks(args.group, args.acknowledge, args.checkNotices),
})

export const cacheServerProgram = defineProgram({
  name: 'cache-server',
  args: {
    group: arg.process('the group of callback handlers'),
    restart: arg.oneOf(
      ['announced', 'silent'],
      'whether it notifies clients of a restart',
      'announced',
    ),
    transfer: arg.oneOf(
      ['whole', 'half'],
      'for mutation tests: how much of a file a store copies',
      'whole',
    ),
    cacheKB: arg.number('its memory for files, KB', 64),
    spareCopy: arg.flag('whether it keeps a second copy of each stored file on its disk', 'off'),
    fanOut: FAN_OUT,
    fileKB: arg.number('size of each file, KB', 4),
  },
  create: (args) => {
    const group = args.group
    return cacheServer({
      announceTo: args.restart === 'announced' && group !== NO_PROCESS ? group : null,
      fanOut: args.fanOut,
      keepsSpare: args.spareCopy,
      storesHalf: args.transfer === 'half',
      cacheBlocks: Math.floor(args.cacheKB / args.fileKB),
    })
  },
})
