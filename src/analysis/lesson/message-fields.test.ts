import { expect, test } from 'vitest'
import { distinctForms, labelForms, labelOf, parseLabel, seriesOf } from './message-fields.ts'

test.each([
  [{ name: 'PREPARE' }, ['PREPARE']],
  [{ name: 'READ', subject: 'Makefile' }, ['READ Makefile', 'READ']],
  [{ name: 'READ', subject: 'a.c', version: 2 }, ['READ a.c v2', 'READ']],
  [{ name: 'WRITE', version: 2 }, ['WRITE v2']],
  [{ name: 'COMMIT', transaction: 'T1' }, ['COMMIT T1']],
  [{ name: 'SEND', value: 'add 100' }, ['SEND add 100', 'add 100']],
  [{ name: 'ADD', value: '5', note: ' (#1)' }, ['ADD 5 (#1)', 'ADD 5']],
  [{ name: 'WRITE', subject: 'savings', value: '90' }, ['WRITE savings = 90', 'WRITE 90']],
  [{ name: '', subject: 'savings', value: '0' }, ['savings = 0', '0']],
  [{ name: '', subject: 'savings', version: 0 }, ['savings v0', 'v0']],
])('%j has the forms %j', (fields, forms) => {
  expect(labelForms({ ...fields, label: labelOf(fields) })).toEqual(forms)
})

test('a message keeps its subject where nothing else tells it from another', () => {
  const message = (name, subject, value) => ({
    name,
    subject,
    value,
    label: labelOf({ name, subject, value }),
  })
  const [read, write] = [message('READ', 'a'), message('WRITE', 'a', '1')]
  expect(distinctForms(read, [read, message('WRITE', 'b')], ['subject'])).toEqual([
    'READ a',
    'READ',
  ])
  expect(distinctForms(read, [read, message('READ', 'b')], ['subject'])).toEqual(['READ a'])
  expect(distinctForms(write, [message('WRITE', 'b', '2')], ['subject'])).toEqual([
    'WRITE a = 1',
    'WRITE 1',
  ])
  expect(distinctForms(write, [message('WRITE', 'b', '1')], ['subject'])).toEqual(['WRITE a = 1'])
})

test.each([
  ['DATA #2 A1', 'DATA'],
  ['DATA(3)', 'DATA'],
  ['WHO HAS? x', 'WHO HAS?'],
  ['P2A(ballot=1)', 'P2A'],
  ['ping(1)', 'ping'],
  ['token 4', 'token'],
  ['P2A(ballot=1, val…', 'P2A'],
  ['x = 1', 'x = 1'],
])('the label %s of a user’s code has the name %s', (label, name) => {
  expect(parseLabel(label)).toMatchObject({ name, label })
  expect(labelOf(parseLabel(label))).toBe(label)
})

test('a message keeps its arguments where nothing else tells it from another', () => {
  const [one, two, other] = ['ACCEPT(1)', 'ACCEPT(2)', 'PREPARE(2)'].map(parseLabel)
  expect(distinctForms(one, [one, two], ['note'])).toEqual(['ACCEPT(1)'])
  expect(distinctForms(one, [one, one, other], ['note'])).toEqual(['ACCEPT(1)', 'ACCEPT'])
})

test.each([
  [parseLabel('ACCEPT(11, X)'), 'ACCEPT'],
  [parseLabel('x = 2'), 'x ='],
  [{ name: 'READ', subject: 'f1', version: 2, label: 'READ f1 v2' }, 'READ f1'],
])('%j belongs to the series %s', (message, series) => {
  expect(seriesOf(message)).toBe(series)
})
