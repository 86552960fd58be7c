// @slow
import { expect, test } from 'vitest'
import { fromMs } from '../../base/time-units.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { wholeSystem } from '../../systems/shell/scenarios/whole-system/document.ts'
import { runPrograms } from '../runs/programs.ts'
import { records } from '../runs/trial.ts'
import { at, typed } from '../shell/session.ts'
import { landlord, newcomer, porter } from './audit-programs.ts'

/** Fewer than the lesson has, so that one workstation can keep all of them in use. */
const ALIENS = 32
const HOSTS = ['W2', 'P1', 'P2', 'P3', 'P8', 'F1', 'F2', 'RS']
const AUDIT_NS = fromMs(300_000)

const times = (count, make) => Array.from({ length: count }, (_, i) => make(i)).flat()

test('after a long session of the whole system, every alien and logical host is free', () => {
  const interventions = [
    ...times(12, (i) => typed(1 + i, 'echo a @ P1 | cat @ P1 | sort @ * > list')),
    ...times(10, (i) => [
      typed(20 + 2 * i, 'sleep 1 @ P1 &', 'W2'),
      typed(20.3 + 2 * i, 'migrate P1 P3', 'W2'),
    ]),
    typed(45, 'primes 50000 @ P2', 'W2'),
    at(45.5, 'isolate', 'W2'),
    at(47, 'heal', 'ether'),
    typed(50, 'make -j4'),
    at(51, 'reboot', 'W1'),
  ]
  const porters = (pidOf) => HOSTS.map((host) => pidOf(`${host}.porter`))
  const programs = Object.fromEntries([
    ...HOSTS.map((host) => [`${host}.porter`, () => porter(ALIENS, host)]),
    ...Array.from({ length: ALIENS }, (_, i) => [
      `W1.newcomer${i + 1}`,
      (pidOf) => newcomer(AUDIT_NS, porters(pidOf), fromMs(2 * i)),
    ]),
    ['P1.landlord', () => landlord(2 * AUDIT_NS)],
  ])
  const kernel = { ...wholeSystem.kernel, options: { aliens: ALIENS } }
  const document = { ...wholeSystem, kernel, interventions: [] }
  const { notes, trace } = runPrograms(document, programs, { interventions })

  expect(records(trace, Kind.guestThawed)).toHaveLength(10)
  expect(records(trace, Kind.aliensFull).filter((i) => trace.time(i) >= AUDIT_NS)).toEqual([])
  expect(
    notes.filter((note) => /admitted|logical hosts/.test(note)).map((note) => JSON.parse(note)),
  ).toEqual([...HOSTS.map((host) => ({ is: 'admitted', host })), { is: 'logical hosts', made: 32 }])
})
