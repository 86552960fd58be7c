import {
  before,
  breaks,
  type Effect,
  falls,
  repairs,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'encryption',
    'on',
    [falls('forgeriesAccepted')],
    'Without the conversation key, Eve cannot give her packet a correct checksum, so its receiver rejects it.',
  ),
  whenSet(
    'encryption',
    'off',
    [breaks('only-key-holders')],
    'The calls travel in clear, so anyone on the cable can read them and write others like them.',
  ),
  whenSet(
    'challenge',
    'on',
    [falls('replaysExecuted')],
    'S sends a new nonce before it accepts an unknown conversation. Eve has only a recording, and cannot encrypt the nonce.',
  ),
  whenSet(
    'challenge',
    'off',
    [rises('replaysExecuted'), breaks('only-key-holders')],
    'The reboot has erased the last sequence number. Without a challenge, S cannot tell Eve’s recording from a new call.',
  ),
  whenSet(
    'challenge',
    'on',
    [rises('firstCallPackets')],
    'S challenges a conversation that it does not know. CHALLENGE and RESPONSE add two packets to the first call only.',
  ),
  whenSet(
    'challenge',
    'off',
    [falls('firstCallPackets'), stays('replaysExecuted')],
    'S accepts the first call without CHALLENGE and RESPONSE. That saves two packets, but nothing proves that the call is new.',
  ),
  whenSet(
    'sequenceCheck',
    'off',
    [rises('replaysExecuted'), breaks('only-key-holders')],
    'Eve’s recording is a genuine call, so it decrypts correctly. Only its old sequence number could have given it away.',
  ),
  whenSet(
    'sequenceCheck',
    'on',
    [falls('replaysExecuted')],
    'The recording carries a sequence number that S has already passed, so S does not execute it again.',
  ),
  whenSet(
    'attack',
    'replay',
    [metricIs('replaysExecuted', '=', 0), stays('replaysExecuted'), is('sequenceCheck', 'on')],
    'Eve’s recording is genuine, but S accepts a call only if it is also new.',
  ),
  whenSet(
    'attack',
    'tamper',
    [metricIs('forgeriesAccepted', '=', 0), stays('forgeriesAccepted'), is('encryption', 'on')],
    'Eve can change bits of the ciphertext, but without the key she cannot make the checksum fit them.',
  ),
  whenSet(
    'attack',
    'tamper',
    [rises('forgeriesAccepted'), breaks('only-key-holders'), is('encryption', 'off')],
    'Nothing protects the call’s contents, so S cannot tell Eve’s version from one that A wrote.',
  ),
  whenSet(
    'attack',
    'impersonate',
    [metricIs('forgeriesAccepted', '=', 0), stays('forgeriesAccepted'), is('encryption', 'on')],
    'Eve does not have the conversation key, so she cannot write an answer that A accepts.',
  ),
  whenSet(
    'attack',
    'none',
    [
      repairs('only-key-holders'),
      metricIs('forgeriesAccepted', '=', 0),
      before(metricIs('forgeriesAccepted', '>', 0)),
    ],
    'Eve only listens, so S executes nothing but A’s own calls.',
  ),
  whenRaised(
    'calls',
    [falls('packetsPerCall')],
    'Only the first call of a conversation is challenged. After it, a higher sequence number proves that a call is new.',
  ),
  whenLowered(
    'calls',
    [rises('packetsPerCall'), is('calls', 1)],
    'The only call is also the first of its conversation, so it pays for CHALLENGE and RESPONSE.',
  ),
  whenChanged(
    'calls',
    [
      stays('packetsPerCall'),
      is('challenge', 'on'),
      atLeast('calls', 2),
      before(atLeast('calls', 2)),
      metricIs('packetsPerCall', '=', 2),
    ],
    'Only the first call of a conversation is challenged. Each later one takes two packets, however many there are.',
  ),
]
