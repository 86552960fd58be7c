/** The cases that many lessons share, because the kernel's transport decides them. */

import type { Domain, WrittenCase } from '../schema/case-schema.ts'
import { decides, SAME_FATES } from './case-parts.ts'

export const lostRequest = (...domains: Domain[]): WrittenCase => ({
  id: 'request-lost',
  situation: 'A request',
  label: 'sent again',
  effect: 'succeeds',
  title: 'The request is sent again',
  text: 'No reply comes, so {sender} times out and resends {message}. This loss adds a delay, but the outcome is the same as without it.',
  domains,
  when: [SAME_FATES, decides('{sender} resends *')],
})

export const lostReply = (...domains: Domain[]): WrittenCase => ({
  id: 'reply-lost',
  situation: 'A reply',
  label: 'sent again',
  effect: 'succeeds',
  title: 'The stored reply is sent again',
  text: '{receiver} times out and resends its request. {sender} recognises the **duplicate**, and resends its stored reply without doing the work again.',
  domains,
  when: [SAME_FATES, decides('{sender} resends its stored reply*')],
})
