/** What servers, clients and the writer of a replicated file have in common: its versions, and what they are called. */
import type { Message, Pid, Step, TracedObject } from '../../../../simulation/kernel/api.ts'
import { message, Reply } from '../../../../simulation/kernel/api.ts'

/** 0 is the file as every server had it at the beginning; what the writer stores is numbered from 1. */
export type Version = number

/** One version of the whole file: a write replaces all of it. */
export interface Copy {
  readonly version: Version
  /** ASCII, 24 bytes at most: what a message holds. */
  readonly content: string
}
export const ORIGINAL: Copy = { version: 0, content: '' }

/** How the copies are kept consistent. */
export type Scheme = 'lazy' | 'available-copies' | 'quorum'

/** A server’s copy, and the file as a client sees it. */
export const COPY: TracedObject = { type: 'copy', name: 'copy' }
export const FILE: TracedObject = { type: 'copy', name: 'file' }

export const inMessage = ({ value, text }: Message): Copy => ({ version: value, content: text })

export function* reply(to: Pid, code: number, copy: Copy = ORIGINAL): Step {
  yield* Reply(message(code, copy.version, copy.content), to)
}
