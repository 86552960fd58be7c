import {
  breaks,
  differs,
  type Effect,
  falls,
  follows,
  opposes,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, isNot } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'class',
    '0',
    [falls('repliesCollected')],
    'A asks for no reply, so an update takes one frame, and A cannot notice that a replica has missed it.',
  ),
  whenSet(
    'class',
    '1',
    [differs('repliesCollected')],
    'The first ACK ends the Send. A knows that one replica has the update, and nothing about the others.',
  ),
  whenSet(
    'class',
    'k',
    [differs('repliesCollected')],
    'A collects replies until k different replicas have answered, and knows nothing about the others.',
  ),
  whenSet(
    'class',
    'all',
    [differs('outcomeState')],
    'A checks the replies against its own list of replicas, and repeats the update to each one that is missing.',
  ),
  whenRaised(
    'k',
    [rises('timeouts'), is('class', 'k')],
    'The more replies A needs, the fewer can be missing, and it can never get more than there are replicas. When too few arrive, it times out and sends the update again.',
  ),
  whenChanged(
    'k',
    [follows('kReachedMs'), is('class', 'k')],
    'A waits for the k-th fastest reply, so the larger k is, the longer it waits.',
  ),
  whenChanged(
    'k',
    [stays('timeouts'), isNot('class', 'k')],
    'In this run A waits for no reply, one or all of them, so k does not decide when it goes on.',
  ),
  whenLowered(
    'members',
    [rises('timeouts'), is('class', 'k')],
    'Fewer replicas leave fewer replies to spare. When A does not get k of them, it times out and sends the update again.',
  ),
  whenRaised(
    'members',
    [falls('timeouts'), is('class', 'k')],
    'With more replicas, k replies arrive even if some are missing, so A has to repeat fewer updates.',
  ),
  whenChanged(
    'members',
    [follows('framesPerQuery')],
    'One multicast reaches all replicas, but each one sends its own reply.',
  ),
  whenChanged(
    'lossPercent',
    [follows('timeouts')],
    'A lost update and a lost reply look alike to A. Whenever too few replies arrive, it times out and sends the update again. The losses are random, so the count rises unevenly.',
  ),
  whenChanged(
    'lossPercent',
    [opposes('memberState'), is('class', '1')],
    'One ACK is enough for A, so it repeats nothing for a replica that has lost its copy.',
  ),
  whenSet(
    'resend',
    'idempotent',
    [falls('duplicateUpdates')],
    'A replica recognises the number of an update that it has applied already, and only acknowledges it again.',
  ),
  whenSet(
    'resend',
    'not',
    [breaks('counts-each-once')],
    'To the kernels, A’s repeat is a new message. A replica that received the first copy applies the second one too.',
  ),
]
