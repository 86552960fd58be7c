import {
  breaks,
  differs,
  type Effect,
  falls,
  rises,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, isNot } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'method',
    'copy',
    [differs('first_error')],
    'The client copies the server’s time, which is already old when the reply arrives. Its clock ends up behind by the reply’s delay.',
  ),
  whenSet(
    'method',
    'cristian',
    [differs('first_error')],
    'The client adds half of the round trip to the server’s time. It cannot tell the time spent at S from network delay, so it adds half of that too.',
  ),
  whenSet(
    'method',
    'ntp',
    [differs('first_error')],
    'S reports both when the request arrived and when the reply left. The client can therefore subtract the time spent at S, and equal network delays cancel.',
  ),
  whenSet(
    'polling',
    'periodic',
    [falls('skew')],
    'Each poll removes the error that has built up, so a clock can drift for only a minute.',
  ),
  whenSet(
    'polling',
    'once',
    [rises('skew'), breaks('synchronized')],
    'Setting a clock does not change its rate, so after the only poll the clocks drift apart again.',
  ),
  whenSet(
    'polling',
    'once',
    [falls('skew')],
    'The one poll removes the error so far, but does not change the clocks’ rates, so they drift apart again.',
  ),
  whenSet(
    'polling',
    'never',
    [rises('skew'), breaks('synchronized')],
    'One clock runs fast and the other slow, and nothing corrects them, so their difference grows steadily.',
  ),
  whenChanged(
    'path',
    [differs('first_error'), is('method', 'copy')],
    'The server’s time grows old while the reply travels, so the client ends up behind by exactly the reply’s delay.',
  ),
  whenSet(
    'path',
    ['slow-request', 'slow-reply'],
    [differs('first_error'), isNot('method', 'copy')],
    'The client can measure only the round trip, and assumes that each way took half. That adds an error of half the difference between the two delays.',
  ),
  whenSet(
    'path',
    'symmetric',
    [differs('first_error'), isNot('method', 'copy')],
    'The client assumes that the request and the reply take equally long, and now they do.',
  ),
]
