// Tables are joined by spreading, which would hide a name or a number that two systems both use.
import { expect, test } from 'vitest'
import { CHANGE, Field } from '../../simulation/trace/fields.ts'
import { DATAGRAM_TYPES, Kind, PacketType } from '../../simulation/trace/kinds.ts'
import { PROTOCOLS } from './protocols.ts'

const messages = PROTOCOLS.flatMap((protocol) => Object.values(protocol))

test.each([
  ['kinds', Object.values(Kind), CHANGE - 1],
  ['fields', Object.values(Field), 255],
  ['packet types', Object.values(PacketType), 255],
  ['message codes', messages.map(([code]) => code), 9999],
])('%s have unique numbers within their range', (_, numbers: number[], max) => {
  expect(numbers.filter((n, i) => n < 1 || n > max || numbers.indexOf(n) !== i)).toEqual([])
})

test.each([
  ['records', Object.keys(Kind)],
  ['datagrams', DATAGRAM_TYPES],
])('all %s are registered, under unique names', (table, registered) => {
  const files = import.meta.glob<Record<string, object>>(
    ['../../simulation/trace/core-records.ts', '../../systems/*/records.ts'],
    { eager: true },
  )
  const declared = Object.values(files).flatMap((file) => Object.keys(file[table] ?? {}))
  expect(declared.sort()).toEqual([...registered].sort())
})

test('every protocol is registered and labels its codes', () => {
  const files = import.meta.glob('../../systems/*/model/protocol.ts', {
    eager: true,
    import: 'protocol',
  })
  for (const [file, protocol] of Object.entries(files)) expect(PROTOCOLS, file).toContain(protocol)
  expect(messages.filter(([, label]) => label === '')).toEqual([])
})
