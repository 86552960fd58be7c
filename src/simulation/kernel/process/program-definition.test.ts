import { expect, test } from 'vitest'
import { expectCompileErrors } from '../../../testing/source/compile.ts'
import * as arg from './argument-specs.ts'
import { bindArguments } from './program-definition.ts'

const SPECS = {
  pages: arg.number('pages', 4),
  host: arg.whole(1, 255, 'a host'),
  order: arg.oneOf(['attack', 'retreat'], 'the order'),
  table: arg.keyOf({ one: 1, two: 2 }, 'a key', 'two'),
  retry: arg.flag('whether it retries', 'off'),
  joins: arg.flag('whether it joins', 'yes'),
  name: arg.text('a name', 'x'),
  server: arg.process('the server'),
  peers: arg.processes('the peers'),
  times: arg.list('times', ''),
}
const bind = (given) =>
  bindArguments({ name: 'client', args: SPECS, create: null }, given, 'processes[1]', {
    pidOf: (identity) => identity.length,
    running: () => [],
  })

test('arguments are converted, and defaults fill the gaps', () => {
  const peers = [{ process: 'A.a' }, { process: 'B.bb' }]
  const args = bind({ host: 255, order: 'retreat', retry: 'on', name: 7, server: peers[0], peers })
  expect({ ...args }).toMatchObject({ pages: 4, host: 255, order: 'retreat', table: 'two' })
  expect({ ...args }).toMatchObject({ retry: true, joins: true, name: '7' })
  expect({ ...args }).toMatchObject({ server: 3, peers: [3, 4], times: [] })
  expect([bind({}).retry, bind({ joins: 'no' }).joins]).toEqual([false, false])
})

test.each([
  ['pages', -4, 'be a number, 0 or more'],
  ['pages', Number.NaN, 'be a number, 0 or more'],
  ['pages', '4', 'be a number, 0 or more'],
  ['host', 256, 'be a whole number from 1 to 255'],
  ['host', 1.5, 'be a whole number from 1 to 255'],
  ['order', 'wait', 'be one of attack, retreat'],
  ['retry', true, 'be one of off, on'],
  ['server', 'A.a', 'name a process'],
  ['peers', ['A.a'], 'be a list of processes'],
  ['times', 3, 'be a list of operations'],
])('%s cannot be %j', (name, value, requirement) => {
  const args = bind({ [name]: value })
  expect(() => args[name]).toThrow(`“${name}” of the program client must ${requirement}.`)
})

test('an argument is required only when it is read or copied', () => {
  const args = bind({})
  expect(args.pages).toBe(4)
  expect(() => args.server).toThrow('The program client needs the argument “server”.')
  expect(() => ({ ...args })).toThrow('The program client needs the argument “host”.')
})

test('an undeclared argument is refused at once', () => {
  expect(() => bind({ page: 1 })).toThrow('The program client takes no argument “page”.')
})

test('the compiler refuses misspelt arguments and impossible words', () => {
  const source = `import * as arg from './argument-specs.ts'
    import type { Pid } from './pid.ts'
    import { defineProgram } from './program-definition.ts'
    arg.oneOf(['om', 'sm'], '', 'SM') // 2345
    arg.oneOf(['om', 'sm'] as string[], '') // 2345
    defineProgram({
      name: 'general',
      args: { traitors: arg.number(''), algorithm: arg.oneOf(['om', 'sm'], ''), all: arg.processes('') },
      *create(args) {
        const read: [number, 'om' | 'sm', readonly Pid[]] = [args.traitors, args.algorithm, args.all]
        args.tratiors // 2551
        args.algorithm === 'SM' // 2367
        args.traitors satisfies string // 1360
      },
    })`
  expectCompileErrors(import.meta.url, source)
})
