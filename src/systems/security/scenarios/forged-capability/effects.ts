import {
  breaks,
  differs,
  type Effect,
  falls,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, isNot, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'checkField',
    'off',
    [rises('forgeriesAccepted'), breaks('rights-shrink')],
    'S believes the rights that a capability claims, so Mallory has only to set the write bit.',
  ),
  whenSet(
    'checkField',
    'on',
    [falls('forgeriesAccepted')],
    'S recomputes the check from the file’s secret and the rights that Mallory claims. Without the secret, she cannot make her check match.',
  ),
  whenSet(
    'fBox',
    'off',
    [breaks('port-matches')],
    'Without an F-box, any machine can listen on the server’s public port, so Mallory receives a request that is meant for S.',
  ),
  whenSet(
    'fBox',
    'on',
    [falls('requestsStolen')],
    'Mallory knows only the public port P. Her F-box makes her listen on F(P), to which nobody sends.',
  ),
  whenRaised(
    'checkBits',
    [falls('forgeriesAccepted'), is('attack', 'guess')],
    'Each further bit doubles the number of possible checks, so Mallory’s 256 guesses no longer find the right one.',
  ),
  whenLowered(
    'checkBits',
    [breaks('rights-shrink'), is('attack', 'guess')],
    'The check has so few possible values that Mallory finds the right one by trying them in turn.',
  ),
  whenChanged(
    'checkBits',
    [stays('forgeriesAccepted'), isNot('attack', 'guess')],
    'A longer check protects against guessing, and Mallory does not try one value after another in this run.',
  ),
  whenSet(
    'transfer',
    'encrypted',
    [rises('operationsRefused'), is('attack', 'copy')],
    'The copied capability is encrypted with the key for A and S. S decrypts Mallory’s request with the key for Mallory and S, and so finds no valid capability.',
  ),
  whenSet(
    'transfer',
    'clear',
    [breaks('rights-shrink'), is('attack', 'copy')],
    'Mallory reads the owner’s capability off the network. Its check is genuine, so S accepts it from anyone.',
  ),
  whenSet(
    'attack',
    'flip',
    [differs('operationsRefused'), metricIs('operationsRefused', '=', 1), is('checkField', 'on')],
    'Mallory’s check was computed for reading only. For the rights that she claims, S computes another check, and refuses.',
  ),
  whenSet(
    'attack',
    ['flip', 'guess'],
    [breaks('rights-shrink'), is('checkField', 'off')],
    'S verifies no check, so it believes whatever rights Mallory claims.',
  ),
  whenSet(
    'attack',
    'guess',
    [rises('operationsRefused'), metricIs('forgeriesAccepted', '=', 0)],
    'Mallory cannot compute the check without the secret. She tries 256 values, which is too few for a check of this width.',
  ),
  whenSet(
    'attack',
    'copy',
    [breaks('rights-shrink'), is('transfer', 'clear')],
    'The copied capability is genuine, so S accepts it from anyone. A check stops forgery, but not theft.',
  ),
  whenSet(
    'attack',
    'impersonate',
    [stays('requestsStolen'), metricIs('requestsStolen', '=', 0), is('fBox', 'on')],
    'Mallory listens on the public port P, but her F-box turns that into F(P). No request reaches her.',
  ),
  whenSet(
    'attack',
    'none',
    [falls('forgeriesAccepted')],
    'Mallory uses only the rights that she was given, so there is no forgery to accept.',
  ),
]
