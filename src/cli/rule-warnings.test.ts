// @slow
import { expect, test } from 'vitest'
import { HOST_LIMITS, loadDocument } from '../scenario/document/loading/load.ts'
import bank from '../testing/fixtures/deposit-rules.json'
import { locate } from '../ui/authoring/editor/locate.ts'
import { simulatedWarnings } from './lesson-warnings.ts'

const [CLIENT, BANK] = ['rules.roles.0', 'rules.roles.1']
const [SEND, NEED] = [`${CLIENT}.rules.0`, `${BANK}.rules.0.need`]
const { need } = bank.rules.roles[1].rules[0]
const load = (input) => loadDocument(input, { hosts: HOST_LIMITS.file })

function fileWith(path, value) {
  const file = structuredClone(bank)
  const keys = path.split('.')
  keys.slice(0, -1).reduce((part, key) => part[key], file)[keys.at(-1)] = value
  return JSON.stringify(file)
}

test('right rules have no warning, even with formulae and citations', async () => {
  const text = 'Wait 2**n ms, send {a: 1} in a **DEPOSIT**, and see rule {rule:ack}.'
  expect(await simulatedWarnings(load(fileWith(`${SEND}.text`, text)).document, false)).toEqual([])
})

test.each([
  [
    `${CLIENT}.machines`,
    ['A.client'],
    /machines: There is no machine "A.client"; use A\./,
    'A.client',
  ],
  [`${CLIENT}.machines`, ['B'], /"send": No machine of its role .* only on A\./, 'id'],
  [
    `${SEND}.evidence`,
    [{ message: 'DEPOSTI' }],
    /evidence\[0\]: .* nearest is DEPOSIT\./,
    'DEPOSTI',
  ],
  [`${SEND}.evidence.1`, { message: 'ack' }, /evidence\[1\]: .* nearest is ACK\./, 'ack'],
  [`${SEND}.evidence`, [{ decides: 'pays' }], /No machine states the decision "pays"/, 'pays'],
  [`${SEND}.evidence`, [{ kind: 'reboot' }], /"send": No machine follows this rule/, 'id'],
  [`${SEND}.sends`, ['DEPOSTI'], /sends: .* nearest is DEPOSIT\./, 'DEPOSTI'],
  [`${SEND}.text`, 'Use {swich:filter}.', /text: .* nearest is switch\./, 'swich'],
  [`${SEND}.text`, 'Use {switch:filter now.', /text: .* lacks its closing brace/, 'Use'],
  [`${SEND}.text`, 'Send **DEPOSIT until **ACK**.', /"\*\*DEPOSIT" have no partner/, 'Send'],
  [`${SEND}.text`, 'See rule {rule:akk}.', /text: There is no rule .* nearest is ack\./, 'akk'],
  ['rules.details', [{ text: 'An ACK** is short.' }], /details\[0\].* no partner/, 'short'],
  ['rules.tones', { AKK: 'reply' }, /tones: .* nearest is ACK\./, 'AKK'],
  ['story.1.figures', ['rules'], /"rules": figures: .* use protocol-rules\./, 'rules'],
  ['story.1.text', 'See rule {rule:sent}.', /text: .* nearest is send\./, 'sent'],
  ['story.1.highlight', ['rule:sent'], /highlight\[0\]: .* nearest is send\./, 'rule:sent'],
  [`${NEED}.figure`, 'sequense', /need: figure: .* nearest is sequence\./, 'sequense'],
  [`${NEED}.scene`, 'It is {switch:filtre}.', /scene: .* nearest is filter\./, 'filtre'],
  [`${NEED}.harm.at`, { kind: 'crash' }, /harm: at: This event does not occur/, 'at'],
  [`${NEED}.harm.text`, 'It is {metric:balanse}.', /text: .* nearest is balance\./, 'balanse'],
  [`${NEED}.otherwise.from`, { kind: 'crash' }, /otherwise: from: This event does not/, 'from'],
])('%s = %j loads with a warning', async (path, value, warning, underlined) => {
  const text = fileWith(path, value)
  const [{ place, says }] = await simulatedWarnings(load(text).document, false)
  expect(`${place}: ${says}`).toMatch(warning)
  const { from, to } = locate(text, place, says)
  expect(text.slice(from, to)).toContain(underlined)
})

test.each([
  [`${CLIENT}.machines`, ['client'], /"client" is a process; name its machine, A$/],
  [`${SEND}.evidence`, [{ executes: ['x = 1'] }], /executes: it quotes a protocol/],
  ['rules.details', [{ text: '{switch:speed}' }], /details\[0\]: text: there is no parameter/],
  [`${NEED}.harm.figures`, ['plot:speed'], /harm: figures: there is no sweep/],
  [
    `${BANK}.rules.0.formerNeeds`,
    [{ ...need, without: { speed: 1 } }],
    /formerNeeds\[0\]: without/,
  ],
])('%s = %j is refused', (path, value, refusal) => {
  expect(load(fileWith(path, value)).sentence).toMatch(refusal)
})
