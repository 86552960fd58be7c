import { expect, test } from 'vitest'
import { EntityType } from './entities.ts'
import { NamedEntities } from './named-entities.ts'
import { type EntityId, NONE } from './record.ts'

/** Counts the names that are looked at. */
class Entities extends NamedEntities {
  looks = 0
  override localName(entity: EntityId): string {
    this.looks++
    return super.localName(entity)
  }
  add(type: EntityType, parent: EntityId, names: string): EntityId {
    const first = this.count
    const ends = Uint32Array.of(names.length)
    this.append({ first, types: Uint8Array.of(type), parents: Uint32Array.of(parent), names, ends })
    return first
  }
}

/** Machines whose names begin alike, each with a client that sends twelve times. */
function room(): Entities {
  const its = new Entities()
  const run = its.add(EntityType.run, NONE, 'run')
  for (const name of ['C', 'C1', 'C10']) {
    const client = its.add(EntityType.process, its.add(EntityType.host, run, name), 'client')
    its.add(EntityType.variable, client, 'lib/a.c')
    for (let i = 1; i <= 12; i++) {
      const send = its.add(EntityType.exchange, client, `send${i}`)
      for (let copy = 1; copy <= 12; copy++) its.add(EntityType.frame, send, `SEND.${copy}`)
    }
  }
  return its
}

test('everything is found by its full name', () => {
  const its = room()
  for (let entity = 0; entity < its.count; entity++)
    expect(its.find(its.nameOf(entity))).toBe(entity)
})

test.each(['', 'C2', 'C/client', 'C.client/', 'run/C'])('nothing is called "%s"', (name) => {
  expect(room().find(name)).toBe(NONE)
})

test('what was not there is found once it has come', () => {
  const its = room()
  expect(its.find('C1.client/send13')).toBe(NONE)
  const send = its.add(EntityType.exchange, its.find('C1.client'), 'send13')
  expect(its.find('C1.client/send13')).toBe(send)
})

test('to find the last of a run is not to name all that came before it', () => {
  const its = room()
  expect(its.find('C10.client/send12/SEND.12')).toBe(its.count - 1)
  expect(its.looks).toBeLessThan(its.count / 5)
})
