import { expect, test } from 'vitest'
import { exchange, trial } from '../../../testing/runs/trial.ts'
import { loadDocument } from '../loading/load.ts'

const base = exchange(1)
const load = (fields) => loadDocument({ ...base, ...fields }, { hosts: 8 })

test('section is free text', () => {
  expect(load({ section: 'Week 3' }).ok).toBe(true)
})

test.each([
  { suggestions: [{ label: 'a', action: 'crash', target: 'nowhere' }] },
  { suggestions: [{ label: 'a', set: { nowhere: 1 } }] },
  { outcomes: [{ when: [{ metric: 'nowhere', is: '=', value: 1 }], title: 'a', text: 'b' }] },
  {
    outcomes: [{ when: [{ never: { kind: 'crash', entity: 'nowhere' } }], title: 'a', text: 'b' }],
  },
  { takeaway: { text: '{metric:nowhere}' } },
])('an unknown name is refused: %j', (fields) => {
  expect(load(fields).sentence).toContain('nowhere')
})

test('a host label, and an added parameter at its default, keep the fingerprint', () => {
  const extended = {
    ...base,
    hosts: base.hosts.map((host) => ({ ...host, label: 'peer' })),
    switches: [
      { key: 'slots', kind: 'number', min: 1, max: 64, step: 1, default: 8, added: ['aliens'] },
    ],
    kernel: { dialect: 'v', options: { aliens: { switch: 'slots' } } },
  }
  const { setup, summary } = trial(extended)
  expect(setup.hosts[0].roleLabel).toBe('peer')
  expect(summary.fingerprint).toBe(trial(base).summary.fingerprint)
  expect(trial(extended, { parameters: { slots: 9 } }).setup.setupFingerprint).not.toBe(
    setup.setupFingerprint,
  )
})
