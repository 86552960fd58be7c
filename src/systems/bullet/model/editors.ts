/** Editors and readers of a file in a directory. */

import type { Pid, Program, Segment, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  awaitTime,
  Because,
  contentHash,
  Delay,
  defineProgram,
  Emit,
  machineOf,
  message,
  Note,
  Show,
  State,
} from '../../../simulation/kernel/api.ts'
import { Field } from '../../../simulation/trace/fields.ts'
import { type Directories, lookUpName, swapNames } from './directory/client.ts'
import { ROOM_BYTES } from './directory/courier.ts'
import { Refused } from './directory/replies.ts'
import {
  ask,
  createVersion,
  fillVersion,
  type Got,
  givesUp,
  readVersion,
} from './immutable-store/client.ts'
import { PART_BYTES, partLength, versionName } from './immutable-store/identifiers.ts'
import { FILE_OBJECT } from './immutable-store/names.ts'
import { Request } from './protocol.ts'
import { IN_DOUBT, paint, traceSave } from './version-users.ts'

/** What all edit; and a second name that is given to the first version together with it. */
const NAME = 1
const FIRST_OF_ALL = 2
/** Attempts before an editor gives up on conflicts. */
const EDITS_MAX = 8

interface Editing {
  readonly directories: Directories
  readonly stores: readonly Pid[]
  readonly place: number
  readonly editors: number
  readonly length: number
  readonly order: 'file-first' | 'name-first'
  readonly firstNs: number
  readonly editNs: number
  /** How long one edits what one has read, ns. */
  readonly workNs: number
}

export function* editor(editing: Editing): Program {
  const content = yield* Allocate(editing.length)
  const room = yield* Allocate(ROOM_BYTES)
  const state: EditorState = { ...editing, content, room }
  if (editing.place === 0) {
    yield* awaitTime(editing.firstNs)
    yield* save(state, 1, 0)
  }
  if (yield* awaitTime(editing.editNs)) yield* edit(state)
}

interface EditorState extends Editing {
  readonly content: Segment
  readonly room: Segment
}

/** Reads, edits and saves, and starts again after a conflict. */
function* edit(state: EditorState): Step<void> {
  for (let n = 0; n < EDITS_MAX; n++) {
    const denoted = yield* lookUpName(state.directories, NAME)
    const base = denoted.value ?? 0
    if (base === 0) return yield* say('There is nothing to edit', denoted)
    const reading = { servers: state.stores, into: state.content, pauseNs: 0 }
    const read = yield* readVersion(base, reading)
    if (read.value === null) return yield* say(`Version ${versionName(base)}`, read)
    yield* State(FILE_OBJECT, Field.denotes, base, 0)
    yield* Delay(state.workNs)
    if (yield* save(state, 2 + n * state.editors + state.place, base)) return
  }
}

function* say(what: string, got: Got, act = 'cannot open the file'): Step<void> {
  yield* givesUp(act, got)
  yield* Note(`${what}: ${got.value === null ? got.why : 'nothing'}`)
}

/** False after a conflict. */
function* save(state: EditorState, number: number, base: number): Step<boolean> {
  const { content, length, directories, room, order } = state
  paint(content.bytes, number)
  yield* traceSave(number, NAME, content, length)
  const made = yield* createSomewhere(state)
  if (!made || (order === 'file-first' && !(yield* fill(state, made.server, made.version)))) {
    yield* Emit('saveEnded', { save: number, version: 0 })
    return true
  }
  const { server, version } = made
  yield* Emit('basedOn', { version, base })
  const swap = { name: NAME, before: base === 0 ? [] : [base], after: [version] }
  const first = { name: FIRST_OF_ALL, before: [], after: [version] }
  const swapped = yield* swapNames(directories, base === 0 ? [swap, first] : [swap], room)
  if (order === 'name-first') yield* fill(state, server, version)
  const isSaved = swapped.value !== null
  const isUnknown = !isSaved && (swapped.isSilent || swapped.why === Refused.inDoubt)
  if (isSaved) yield* State(FILE_OBJECT, Field.denotes, version, 0)
  yield* Emit('saveEnded', { save: number, version: isSaved ? version : 0 })
  if (isSaved)
    yield* Because(
      'completes its save',
      'the directory has swapped the name to the new version',
    ).concludes()
  else if (swapped.why === Refused.changed)
    yield* Because('cannot save', 'another editor has saved a newer version first').concludes()
  else yield* givesUp(isUnknown ? IN_DOUBT : 'cannot save', swapped)
  yield* Show('saved', isSaved ? versionName(version) : isUnknown ? 'unknown' : 'no')
  if (isSaved) return true
  yield* Note(`${isUnknown ? 'Outcome unknown' : 'Not saved'}: ${swapped.why}`)
  if (swapped.why !== Refused.changed) return true
  // Nobody has the identifier of a version whose name was refused.
  yield* ask(server, message(Request.destroyVersion, version))
  return false
}

function* createSomewhere(
  state: EditorState,
): Step<{ readonly server: Pid; readonly version: number } | null> {
  for (const server of state.stores) {
    const made = yield* createVersion(server, state.length)
    if (made.value !== null) return { server, version: made.value }
    yield* say('No new file', made, `passes over ${machineOf(server)}`)
  }
  return null
}

function* fill({ content, length }: EditorState, server: Pid, version: number): Step<boolean> {
  const saving = { server, content, length, safe: true, as: 0 }
  const filled = yield* fillVersion(saving, version)
  if (filled.value === null) yield* say('Not committed', filled, 'cannot save')
  return filled.value !== null
}

interface ReaderOptions {
  readonly directories: Directories
  readonly stores: readonly Pid[]
  readonly length: number
  readonly times: readonly number[]
}

export function* nameReader({ directories, stores, length, times }: ReaderOptions): Program {
  const into = yield* Allocate(length)
  const part = function* (version: number, n: number): Step<void> {
    const at = n * PART_BYTES
    const bytes = into.bytes.subarray(at, at + partLength(length, n))
    yield* Emit('versionPart', { version, part: n, digest: contentHash(bytes) })
  }
  for (const time of times) {
    if (!(yield* awaitTime(time))) continue
    const denoted = yield* lookUpName(directories, NAME)
    const version = denoted.value ?? 0
    if (version === 0) {
      yield* say('The name is unbound', denoted)
      continue
    }
    yield* Emit('versionReading', { version, entry: NAME })
    const reading = { servers: stores, into, pauseNs: 0, part: (n: number) => part(version, n) }
    const got = yield* readVersion(version, reading)
    const outcome = got.value === null ? 'failed' : 'whole'
    yield* Emit('versionRead', { version, outcome })
    if (got.value === null) yield* givesUp('abandons the read', got)
    else
      yield* Because(
        'reads one whole version',
        'a version never changes once it has been created',
      ).concludes()
    if (got.value !== null) yield* State(FILE_OBJECT, Field.denotes, version, 0)
  }
}

/** Each begins with another server. */
function fromOwn<Each>(all: readonly Each[], place: number): readonly Each[] {
  const first = place % all.length
  return [...all.slice(first), ...all.slice(0, first)]
}

const COMMON_ARGS = {
  names: arg.processes('the directory servers'),
  stores: arg.processes('the file servers'),
  fileKB: arg.number('size of the file, KB', 12),
  patienceSeconds: arg.number('how long a request is retried', 60),
}
const nsOf = (ms: number) => Math.round(ms * 1e6)
const ASK_AGAIN_MS = 1000

function directoriesOf(servers: readonly Pid[], place: number, seconds: number): Directories {
  const tries = Math.max(1, Math.round((seconds * 1000) / ASK_AGAIN_MS))
  return { servers: fromOwn(servers, place), tries, pauseNs: nsOf(ASK_AGAIN_MS) }
}

export const editorProgram = defineProgram({
  name: 'editor',
  args: {
    ...COMMON_ARGS,
    editors: arg.processes('all editors; the first makes the file'),
    firstMs: arg.number('when the file is made', 1500),
    editMs: arg.number('when all read it, to edit it', 3000),
    workMs: arg.number('how long one edits', 1000),
    order: arg.oneOf(
      ['file-first', 'name-first'],
      'whether the file is committed before it is named',
      'file-first',
    ),
  },
  create: (args, self) => {
    const editors = args.editors
    const place = editors.indexOf(self)
    return editor({
      directories: directoriesOf(args.names, place, args.patienceSeconds),
      stores: fromOwn(args.stores, place),
      place,
      editors: editors.length,
      length: Math.max(1, Math.round(args.fileKB * 1024)),
      order: args.order,
      firstNs: nsOf(args.firstMs),
      editNs: nsOf(args.editMs),
      workNs: nsOf(args.workMs),
    })
  },
})

export const nameReaderProgram = defineProgram({
  name: 'name-reader',
  args: {
    ...COMMON_ARGS,
    readers: arg.processes('all readers'),
    firstMs: arg.number('when it is read', 3500),
    secondMs: arg.number('and again', 8000),
    secondAfterSeconds: arg.number('so much later … ', 0),
    times: arg.number('… times this', 0),
    apartMs: arg.number('from one reader to the next', 200),
  },
  create: (args, self) => {
    const place = args.readers.indexOf(self)
    const later = 1000 * args.secondAfterSeconds * args.times
    const apart = place * args.apartMs
    return nameReader({
      directories: directoriesOf(args.names, place, args.patienceSeconds),
      stores: fromOwn(args.stores, place),
      length: Math.max(1, Math.round(args.fileKB * 1024)),
      times: [nsOf(args.firstMs + apart), nsOf(args.secondMs + later + apart)],
    })
  },
})
