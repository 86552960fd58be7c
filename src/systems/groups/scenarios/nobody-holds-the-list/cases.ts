import {
  anyFaultOf,
  begins,
  decides,
  erasureOf,
  every,
  isolationOf,
  lossOf,
  neverDecides,
  receives,
  SAME_FATES,
  sends,
  some,
} from '../../../../scenario/document/authoring/case-parts.ts'
import { lostReply, lostRequest } from '../../../../scenario/document/authoring/shared-cases.ts'
import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type { WhatIf } from '../../../../scenario/document/schema/case-schema.ts'

const END = { kind: 'runEnd' }
const CREATES = begins('creates *')
/** A's first two IDs go to the workers on B, and the third to the helper on C. */
const HELPER_TOLD = sends('ID', 3)
const HELPER_JOINS = every('C: join of helper', { state: 'done' })
const HELPER_JOINED = { kind: 'joined', where: { member: 'C.*' } }
const FIRST_JOINS = begins('* joins')
const WORKERS_JOIN = every('B: join of *', { state: 'done' })

export const whatIf: WhatIf = {
  rounds: [{}, { run: 'usual' }],
  cases: [
    {
      id: 'never-created',
      situation: 'A or D, before it creates its group',
      label: 'never created',
      effect: 'fails',
      title: '{machine}’s group is never created',
      text: 'A group exists only while some table lists a member. {machine} crashes before its table lists the founder. A PROBE reserves nothing on other hosts, so there is nothing to undo.',
      domains: [erasureOf(['A', 'D'], { before: CREATES })],
      when: [{ never: { kind: 'joined', where: { member: '{machine}.*' } } }],
    },
    {
      id: 'only-member',
      situation: 'A or D, while it has the only member',
      label: 'group ends',
      effect: 'fails',
      title: '{machine}’s group ends with its only member',
      text: 'A group exists only while some table lists a member. The founder was the only one, so the group vanishes with {machine}’s table. No message announces that, and nobody can join it.',
      domains: [
        erasureOf('A', { after: CREATES, before: sends('EXISTS') }),
        erasureOf('D', { after: CREATES }),
      ],
      when: [every('{machine}: founder* process', { result: 'leaves unannounced' })],
    },
    {
      id: 'identifier-lost',
      situation: 'A, after EXISTS, before C has the ID',
      label: 'C cannot find it',
      effect: 'fails',
      title: 'C’s helper cannot find the group',
      text: 'The group exists as long as B’s table lists a member, even without A. But C’s helper needs the **group identifier**, and here only the founder on A answers GET ID. Finding a group is a naming problem.',
      domains: [anyFaultOf('A', { after: sends('EXISTS'), before: HELPER_TOLD })],
      when: [WORKERS_JOIN, every('C: join of helper', { result: 'does not join' })],
      until: END,
    },
    {
      id: 'outlives-founder',
      situation: 'A, after it sends C the ID',
      label: 'group lives on',
      effect: 'succeeds',
      title: 'The group outlives its founder',
      text: 'To the kernels, the founder is just another member, and only A’s table is lost. The group exists as long as B or C has a member. Any host with a member can answer a PROBE.',
      domains: [erasureOf('A', { after: HELPER_TOLD })],
      when: [WORKERS_JOIN, HELPER_JOINS],
      until: HELPER_JOINED,
    },
    {
      id: 'never-joins',
      situation: 'B or C, before a process there joins',
      label: 'never joins',
      effect: 'fails',
      title: 'No process on {machine} joins',
      text: 'A join changes only the table of the joiner’s own host, and does so as its last step. No other kernel has recorded anything about {machine}, so there is nothing to undo.',
      domains: [erasureOf(['B', 'C'], { before: FIRST_JOINS })],
      when: [{ never: { kind: 'joined', where: { member: '{machine}.*' } } }],
    },
    {
      id: 'table-vanishes',
      situation: 'B or C, after a process there joins',
      label: 'tables stay correct',
      effect: 'succeeds',
      title: '{machine}’s members and its table vanish together',
      text: 'Each kernel’s table lists only the members on **its own host**, so the other tables stay correct without any message. If the founder also keeps a full list, nothing removes {machine}’s members from it.',
      domains: [erasureOf(['B', 'C'], { after: FIRST_JOINS })],
      when: [some('{machine}: * process', { result: 'leaves unannounced' })],
    },
    {
      id: 'identifier-cut-off',
      situation: 'A, B or C, before its first ID gets through',
      label: 'cannot find it',
      effect: 'fails',
      title: 'A process cannot find the group',
      text: 'To join, a process needs the **group identifier**, and here it must ask the founder. GET ID goes unanswered, so the process gives up. Finding a group is a naming problem.',
      domains: [
        isolationOf('A', { before: sends('ID') }),
        isolationOf(['B', 'C'], { before: receives('ID') }),
      ],
      when: [decides('* cannot join*')],
      until: END,
    },
    {
      id: 'probe-cut-off',
      situation: 'A, B or C, between its first ID and EXISTS',
      label: 'join refused',
      effect: 'fails',
      title: 'Nobody confirms that the group exists',
      text: 'No host keeps a list of groups, so a kernel asks with PROBE before a join. No EXISTS comes back. The kernel takes the silence to mean that there is no such group, and refuses the join.',
      domains: [
        isolationOf('A', { after: sends('ID'), before: sends('EXISTS') }),
        isolationOf(['B', 'C'], { after: receives('ID'), before: receives('EXISTS') }),
      ],
      when: [some('*: join of *', { result: 'no such group' })],
      until: { kind: 'joinRefused' },
    },
    {
      id: 'members-stay',
      situation: 'A, after it sends C the ID; B or C, once joined',
      label: 'still members',
      effect: 'succeeds',
      title: '{machine}’s processes remain members',
      text: 'Membership is an entry in the host’s own table, and no other kernel watches {machine}. The partition removes nobody: the group has members on both sides, which cannot reach each other.',
      domains: [
        isolationOf('A', { after: HELPER_TOLD }),
        isolationOf(['B', 'C'], { after: sends('PROBE') }),
      ],
      when: [WORKERS_JOIN, HELPER_JOINS],
      highlight: ['{machine}: Table'],
      until: HELPER_JOINED,
    },
    {
      id: 'creates-alone',
      situation: 'D, at any time',
      label: 'no change',
      effect: 'succeeds',
      title: 'D needs no other host to create its group',
      text: 'D takes silence after PROBE to mean that the identifier is free, so a partition could hide a group that already uses it. No harm follows here, because D’s random identifier differs from A’s.',
      domains: [isolationOf('D')],
      when: [SAME_FATES, metricIs('groupsPerId', '=', 1)],
      until: { kind: 'joined', where: { member: 'D.*' } },
    },
    {
      id: 'probe-repeated',
      situation: 'A PROBE from B, or its EXISTS',
      label: 'probes again',
      effect: 'succeeds',
      title: 'B sends PROBE again',
      text: 'No EXISTS arrives for this PROBE. One silence does not prove that there is no such group, so B probes again after a timeout, and the worker joins.',
      domains: [lossOf('PROBE', { from: ['B'] }), lossOf('EXISTS', { to: ['B'] })],
      when: [SAME_FATES, decides('B resends PROBE*')],
    },
    {
      id: 'one-answer-enough',
      situation: 'A PROBE from C, or one EXISTS for it',
      label: 'one is enough',
      effect: 'succeeds',
      title: 'The other host’s answer is enough',
      text: 'A and B both have members, and each can confirm the group. C needs only one EXISTS, so the helper joins without a second PROBE.',
      domains: [lossOf('PROBE', { from: ['C'] }), lossOf('EXISTS', { to: ['C'] })],
      when: [SAME_FATES, neverDecides('C resends PROBE*')],
      until: HELPER_JOINED,
    },
    { ...lostRequest(lossOf(['GET ID', 'JOINED'])), situation: 'GET ID or JOINED' },
    { ...lostReply(lossOf('ID')), situation: 'An ID' },
  ],
}
