/** Remote page reads and writes, recorded for the consistency checks. */
import type { Message, Pid, Segment, Step } from '../../../simulation/kernel/api.ts'
import {
  contentHash,
  Emit,
  message,
  Request,
  Result,
  Send,
} from '../../../simulation/kernel/api.ts'
import { resultWords, type SendResultName } from '../../../simulation/trace/send-results.ts'

/** Packs a file and a page into a request's value. */
export function pageNumber(file: number, page: number): number {
  return file * 0x10000 + page
}

const fileAndPage = (packed: number): { file: number; page: number } => ({
  file: Math.floor(packed / 0x10000),
  page: packed % 0x10000,
})

const WORDS: Readonly<Record<number, string>> = {
  [Result.noSuchFile]: 'there is no such file',
  [Result.noSuchPage]: 'the file has no such page',
  [Result.diskFull]: 'the disk is full',
  [Result.unreadable]: 'the disk cannot read it',
}

/** Describes why a request failed. */
export function whyNot({
  message: reply,
  result,
}: {
  message: Message | null
  result: SendResultName
}): string {
  return reply ? (WORDS[reply.code] ?? 'refused') : resultWords(result)
}

/** Returns null on success, or the error. */
export function* readPage(server: Pid, page: number, into: Segment): Step<string | null> {
  yield* Emit('readBegun', fileAndPage(page))
  const grant = { rights: 'write', start: into.start, length: into.length } as const
  const answer = yield* Send(server, message(Request.readPage, page, '', grant))
  if (answer.message?.code !== Result.ok) return whyNot(answer)
  yield* Emit('readDone', {
    ...fileAndPage(page),
    digest: contentHash(into.bytes),
  })
  return null
}

export function* writePage(server: Pid, page: number, from: Segment): Step<string | null> {
  const hash = contentHash(from.bytes)
  yield* Emit('writeBegun', { ...fileAndPage(page), digest: hash })
  const grant = { rights: 'read', start: from.start, length: from.length } as const
  const answer = yield* Send(server, message(Request.writePage, page, '', grant))
  if (answer.message?.code !== Result.ok) return whyNot(answer)
  yield* Emit('writeDone', { ...fileAndPage(page), digest: hash })
  return null
}

/** Fills a segment with content unique to this writer and write. */
export function fillOwn(segment: Segment, writer: number, number: number): void {
  const { bytes } = segment
  for (let i = 0; i < bytes.length; i++) bytes[i] = (i * 13 + number * 5 + writer) & 0xff
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  view.setUint16(0, 0x4000 + writer)
  view.setUint32(2, number)
}
