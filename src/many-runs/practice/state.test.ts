// @slow
/** The answers about a state are worked out again as a student would, from what the question shows. */
import { expect, test } from 'vitest'
import { chipText } from '../../analysis/api.ts'
import { inputsOf } from '../../scenario/document/rules/rule-runs.ts'
import { entries } from '../../scenario/registry/catalogue.ts'
import { recordRun } from '../what-if/recorded-run.ts'
import { stateInstance } from './state.ts'

async function expectAnswers(lesson, words, workOut) {
  const { document, practice } = entries.find((entry) => entry.document.id === lesson)
  const question = practice.find((each) => each.question.includes(words))
  for (const situation of question.situations) {
    const { answer, eventNs } = await stateInstance(document, question, situation)
    const { model } = await recordRun(document, inputsOf(document, situation))
    const isPast = (record) =>
      record >= 0 && record < model.trace.length && model.trace.time(record) < eventNs
    expect(question.choices[answer].text, situation.id).toContain(
      workOut({ model, isPast, ...situation }),
    )
  }
}

/** Each Raft server, with the terms of its entries. */
const serversOf = ({ model, isPast }) =>
  model.cards
    .filter(({ name }) => name.startsWith('S'))
    .map(({ name, host, rows }) => ({
      name,
      log: rows
        .find(({ label }) => /^log$/i.test(label))
        .history.findLast(({ at }) => isPast(at))
        .chips.map(chipText)
        .map(Number),
      isDown: model.outages.some(
        (each) => each.host === host && isPast(each.at) && !isPast(each.end),
      ),
    }))
const votesFor = ({ log }, voters) =>
  voters.filter((voter) => (log.at(-1) - voter.log.at(-1) || log.length - voter.log.length) >= 0)
    .length

test('a Raft server can win if its log is not behind those of a running majority', () =>
  expectAnswers('raft-log', 'elected next', (state) => {
    const running = serversOf(state).filter(({ isDown }) => !isDown)
    const winners = running.filter(
      (each) => /S[23]/.test(each.name) && votesFor(each, running) >= 3,
    )
    return ['Neither', `Only ${winners[0]?.name}`, 'Either'][winners.length]
  }))

test('a Raft entry can be lost if a server without it can win', () =>
  expectAnswers('raft-log', 'overwritten', (state) => {
    const all = serversOf(state)
    return all.some((each) => each.log[1] !== all[0].log[1] && votesFor(each, all) >= 2)
      ? 'Yes'
      : 'No'
  }))

test('a Paxos value is chosen if one ACCEPT has reached a majority', () =>
  expectAnswers('paxos', 'chosen', ({ model, isPast }) => {
    const arrived = model.unfolded.all
      .filter(({ label }) => label.startsWith('ACCEPT('))
      .flatMap(({ label, arrivals }) =>
        arrivals.filter(({ at, lost }) => !lost && isPast(at)).map(() => label),
      )
    const twice = arrived.find((label, i) => arrived.indexOf(label) < i)
    return twice ? `${twice.at(-2)} is chosen` : 'No value'
  }))

test('a station detects a collision if the stated times say that it is still sending', () =>
  expectAnswers('ethernet-collision', 'Who detects', ({ given }) => {
    const [crossing, ...lengths] = given.match(/\d+(?=\sµs)/g).map(Number)
    const lead = lengths.pop() * (given.includes('S2 began') ? 1 : -1)
    const [s1, s2] = [crossing + lead < lengths[0], crossing - lead < lengths.at(-1)]
    return s1 && s2 ? 'Both' : s1 ? 'Only S1' : s2 ? 'Only S2' : 'Neither'
  }))
