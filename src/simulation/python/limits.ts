/** The limits of the language, and the state of the call in progress that enforces them. */
import { CallLimitError, fail } from './errors.ts'
import type { Place } from './objects.ts'

/** For each outermost call. A step is a statement, a turn of a loop, or an item that is handled. */
export const MAX_STEPS = 200_000
export const MAX_RECURSION = 100
export const MAX_ITEMS = 100_000
export const MAX_STRING_LENGTH = 100_000
export const MAX_SOURCE_LENGTH = 100_000
/** Of expressions and blocks in the source, and of containers in a value. */
export const MAX_NESTING = 100

/** Of the new values of one outermost call, and of the top level, whose values stay. */
export const MAX_BYTES = 128_000_000
export const MAX_TOP_LEVEL_BYTES = 32_000_000
/** No step takes more memory than this, apart from what `allocate` counts. */
const BYTES_PER_STEP = 64

/** The epoch of a constant. */
export const FROZEN = -1

const LINES_NOTED = 1 << 16

/** Calls are synchronous, so one record serves every interpreter. */
export const state = {
  metered: false,
  steps: MAX_STEPS,
  /** The bytes that the call may still allocate. */
  room: MAX_BYTES,
  /** An upper estimate of the bytes that all finished calls have allocated. */
  allocated: 0,
  depth: 0,
  line: 0,
  /** Stamped on every new container. Those from before `writableFrom` may not change. */
  epoch: 0,
  writableFrom: 0,
  /** Changes whenever a container or an attribute may have changed. */
  writes: 0,
  /** The bit of the watcher that is being evaluated, or 0. See `Watchers`. */
  watcher: 0,
  /** A container or an object from before the epoch `newFrom` has changed. */
  hasChangedContents: false,
  newFrom: 0,
  /** The code that runs is no part of the run, so nothing may note or feel what it does. */
  isAside: false,
  /** An integer beyond 2**53 is rounded, as a float is, and not refused. */
  roundsIntegers: false,
  /** 1 for each line at which a statement has begun, except in read-only calls. The host clears it. */
  reached: new Uint8Array(LINES_NOTED),
  isLoading: false,
  /** Who reads the text of an object. See `textFor`. */
  reader: 'program' as 'program' | 'person' | 'host',
  /** While it is set, only code that it accepts may run. */
  guard: null as ((code: Place) => boolean) | null,
  onLine: null as ((line: number) => void) | null,
  onPrint: null as ((text: string) => void) | null,
}

export const groupDigits = (n: number): string => String(n).replace(/\B(?=(\d{3})+$)/g, ',')

export function charge(steps: number): void {
  state.steps -= steps
  if (state.steps < 0) runOut()
}

function runOut(): void {
  if (state.metered) {
    throw new CallLimitError(
      `This code took more than ${groupDigits(MAX_STEPS)} steps. Look for an endless loop or a very large value.`,
    )
  }
  state.steps = MAX_STEPS
}

/** Steps alone do not bound memory, because one statement can make dozens of empty containers. */
export function allocate(bytes: number): void {
  state.room -= bytes
  if (state.room >= 0) return
  if (state.metered)
    fail('This code makes too many containers at once. Make fewer, or smaller ones.')
  state.room = MAX_BYTES
}

export function startMeter(): void {
  state.metered = true
  state.steps = MAX_STEPS
  state.room = MAX_BYTES
}

/** Gives the steps that were taken. */
export function stopMeter(): number {
  const steps = MAX_STEPS - state.steps
  state.metered = false
  state.allocated += MAX_BYTES - state.room + steps * BYTES_PER_STEP
  return steps
}

/** Gives the host's own use of an operation a budget, if no call is in progress. */
export function runMetered<A, R>(operation: (argument: A) => R, argument: A): R {
  if (state.metered) return operation(argument)
  startMeter()
  try {
    return operation(argument)
  } finally {
    stopMeter()
  }
}

/** Runs code that only reads, with a budget of its own, and leaves no trace of it. */
export function aside<T>(steps: number, work: () => T): T {
  const before = { ...state }
  state.metered = state.isAside = true
  state.steps = steps
  state.room = MAX_BYTES
  state.writableFrom = ++state.epoch
  state.onLine = state.onPrint = null
  try {
    return work()
  } finally {
    before.epoch = state.epoch
    Object.assign(state, before)
  }
}

export function checkSize(items: number): void {
  if (items > MAX_ITEMS) fail(`A container may hold at most ${groupDigits(MAX_ITEMS)} items.`)
}

/** Call it before making a container of this size. */
export function chargeItems(items: number): void {
  checkSize(items)
  charge(items)
}

export function checkLength(length: number): void {
  if (length > MAX_STRING_LENGTH) {
    fail(`A string may have at most ${groupDigits(MAX_STRING_LENGTH)} characters.`)
  }
}

/** Call it before making or reading a string of this length. */
export function chargeText(length: number): void {
  checkLength(length)
  charge(length >> 4)
}

/** A search may compare the whole part at every position of the text. */
export function chargeSearch(text: string, part: string): void {
  charge(Math.floor((text.length * part.length) / 1024))
}

/** One step into a container that lies `depth` deep in a value. */
export function descend(depth: number): number {
  if (depth >= MAX_NESTING) {
    fail(`This value contains itself, or is nested more than ${MAX_NESTING} deep.`)
  }
  return depth + 1
}

export function enter(): void {
  if (++state.depth > MAX_RECURSION) {
    throw new CallLimitError(
      `Calls are nested more than ${MAX_RECURSION} deep. Look for an endless recursion.`,
    )
  }
}

export const READ_ONLY = 'Invariants only read: they may not change the variables of a node.'

export function checkWritable(container: { epoch: number }, changesContents = true): void {
  if (changesContents && container.epoch < state.newFrom) state.hasChangedContents = true
  state.writes = (state.writes + 1) & 0xfffffff
  if (container.epoch >= state.writableFrom) return
  fail(
    container.epoch === FROZEN
      ? 'This value is a constant. Nodes share no memory, so values defined at the top of the file or in a class body, and default arguments, cannot change. Keep a copy in self instead, such as self.items = list(ITEMS).'
      : `${READ_ONLY} Change a copy instead.`,
  )
}
