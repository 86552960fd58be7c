// The refusals that services record when they are sent invalid requests.

import { expect, test } from 'vitest'
import { directoryServer } from '../../../systems/bullet/model/directory/server.ts'
import { immutableStore } from '../../../systems/bullet/model/immutable-store/server.ts'
import { Request as BulletRequest } from '../../../systems/bullet/model/protocol.ts'
import { cacheServer } from '../../../systems/files/model/client-cache/server.ts'
import { fileAndVersion } from '../../../systems/files/model/client-cache/versions.ts'
import { diskImage } from '../../../systems/files/model/file-server/image.ts'
import { Request as FilesRequest } from '../../../systems/files/model/protocol.ts'
import { coordinator } from '../../../systems/transactions/model/commitment/coordinator.ts'
import { participant } from '../../../systems/transactions/model/commitment/participant.ts'
import { numberServer } from '../../../systems/transactions/model/number-server/server.ts'
import { Request as TransactionsRequest } from '../../../systems/transactions/model/protocol.ts'
import type { Program } from '../../engine/program.ts'
import { Kind } from '../../trace/kinds.ts'
import { type Message, message } from '../message.ts'
import { Memory } from './memory.ts'
import { EmitCall } from './observer-calls.ts'
import { NO_PROCESS, type Pid } from './pid.ts'
import {
  AllocateCall,
  DiskReadCall,
  DiskWriteCall,
  GetTimeCall,
  RandomCall,
  ReceiveCall,
} from './system-calls.ts'
import { SharedMemoryCall } from './user-calls.ts'

const CLIENT = 7 as Pid
const BLOCK = 512
const FILES = 20
type Image = ReadonlyMap<number, Uint8Array>

/** The refusals and missing versions that these requests record, in order. */
function told(program: Program, requests: readonly Message[], image: Image = new Map()): string[] {
  const memory = new Memory()
  const disk = new Map(image)
  const waiting = [...requests]
  const words: string[] = []
  let result: unknown
  for (;;) {
    const { value: call, done } = program.next(result)
    if (done) return words
    result = undefined
    if (call instanceof DiskReadCall)
      result = { status: 'good', bytes: disk.get(call.args.block) ?? new Uint8Array(BLOCK) }
    else if (call instanceof DiskWriteCall) {
      disk.set(call.args.block, call.args.bytes)
      result = { status: 'good', bytes: call.args.bytes }
    } else if (call instanceof AllocateCall) result = memory.allocate(call.args.bytes)
    else if (call instanceof SharedMemoryCall) result = call.args.create()
    else if (call instanceof GetTimeCall) result = 50e6
    else if (call instanceof RandomCall) result = 1
    else if (call instanceof EmitCall) {
      if (call.args.kind === Kind.requestRefused) words.push(call.args.values.reason)
      if (call.args.kind === Kind.versionMissing) words.push('no such version')
    } else if (call instanceof ReceiveCall) {
      const next = waiting.shift()
      if (!next) return words
      result = { from: CLIENT, message: next }
    }
  }
}

const NONE_SUCH = 'there is no such transaction, or none any more'

test('page files: unknown transactions and missing files', () => {
  const server = numberServer({ logicalId: 1, writes: 'through', recovery: 'scan' })
  const asked = [
    message(TransactionsRequest.commit, 9),
    message(TransactionsRequest.begin),
    message(TransactionsRequest.commit, 1),
    message(TransactionsRequest.commit, 1),
    message(TransactionsRequest.abort, 1),
    message(TransactionsRequest.putNumber, 5, '3 of 1'),
    message(TransactionsRequest.putNumber, 5, '99'),
    message(TransactionsRequest.getNumber, 99),
  ]
  const noFile = 'it is not there, or the disk cannot read it'
  expect(told(server, asked, diskImage(FILES, 1, BLOCK))).toEqual([
    `to commit transaction 9: ${NONE_SUCH}`,
    `to commit transaction 1: ${NONE_SUCH}`,
    `to abort 1: ${NONE_SUCH}`,
    `a write of transaction 1: ${NONE_SUCH}`,
    `to write file 99: ${noFile}`,
    `to read file 99: ${noFile}`,
  ])
})

test('a coordinator and a participant: unknown, out-of-range and finished requests', () => {
  const coordinating = coordinator({
    participants: [],
    group: NO_PROCESS,
    repliesNs: 1e8,
    logBlocks: 8,
  })
  expect(told(coordinating, [message(TransactionsRequest.commit, 12, '1')])).toEqual([
    'to end T12: there is no such transaction',
  ])
  const taking = participant({
    place: 0,
    watcher: 9 as Pid,
    group: NO_PROCESS,
    logBlocks: 8,
    votesNo: false,
  })
  const operation = (tid: number, text: string) => message(TransactionsRequest.update, tid, text)
  const asked = [
    operation(0, 'x=5 1'),
    operation(50, 'what'),
    operation(50, 'x=5 2'),
    operation(50, 'x=5 1'),
    message(TransactionsRequest.prepare, 50, '1'),
    operation(50, 'y=6 2'),
  ]
  expect(told(taking, asked)).toEqual([
    'an operation: it is outside any transaction',
    'an operation of T50: it is malformed',
    'an operation of T50: an earlier operation is missing',
    'an operation of T50: it is prepared or has ended',
  ])
})

test('whole files: a missing file', () => {
  const server = cacheServer({ announceTo: null, cacheBlocks: 4 })
  const asked = [FilesRequest.fetchFile, FilesRequest.checkFile].map((code) =>
    message(code, fileAndVersion(99, 0)),
  )
  const words = told(server, asked, diskImage(FILES, 1, BLOCK))
  expect(words).toEqual(['file 99: there is no such file', 'file 99: there is no such file'])
})

test('versions: a full disk and a missing version', () => {
  const store = immutableStore({
    place: 0,
    slots: 3,
    dataBlocks: 4,
    ttlHours: 24,
    changes: 'until-committed',
    sweepNs: 60e9,
  })
  const asked = [
    message(BulletRequest.createVersion, 5 * BLOCK, '0'),
    message(BulletRequest.readPart, 77, '0'),
    message(BulletRequest.link, 77, '1'),
  ]
  expect(told(store, asked)).toEqual([
    `a file of ${5 * BLOCK} bytes: the disk is full`,
    'no such version',
    'no such version',
  ])
})

test('names: a directory whose partner is gone', () => {
  const server = directoryServer({
    place: 0,
    hasPartner: true,
    compares: true,
    timeoutNs: 30e9,
    names: 4,
    copies: 2,
    intentions: 'absolute',
  })
  const asked = [message(BulletRequest.lookUpSet, 1), message(BulletRequest.swapNames, 1)]
  expect(told(server, asked)).toEqual([
    'to look up name 1: it has not heard from its partner yet',
    'to swap names: it has not heard from its partner yet',
  ])
})
