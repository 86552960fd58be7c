/** Files of the two Raft lessons that 1.6.0 saved have line numbers as their rules' evidence. Today's quote the code. */

import type { RecordPattern } from '../../simulation/trace/run-rules.ts'
import type { ScenarioDocument } from '../document/document.ts'
import { linesWith, numberedLines } from '../document/rules/code-evidence.ts'
import type { CodeEvidence, DeclaredEvidence, Rule } from '../document/schema/rule-schema.ts'

/** A piece of the code that stood at each line number in 1.6.0. The first entry is for raft-election, and the second for raft-log. */
const RELEASED_LINES: readonly Readonly<Record<string, string>>[] = [
  {
    33: 'if term > self.current_term:',
    34: 'if self.role == "leader":\nif not STEP_DOWN',
    61: 'free = self.voted_for',
    74: 'stale = CHECK_TERM',
    78: 'self.votes.append(sender)',
    93: 'if term < self.current_term:',
    95: 'elif self.role != "leader":',
    96: 'self.role = "follower"\nself.reset_timer()',
    100: 'def on_reject',
  },
  {
    67: 'its own log is more up to date',
    93: 'self.log.append(entry)',
    104: 'self.log.append((self.term,',
    133: 'self.log[i:] = entries',
    136: 'self.send(sender, "appended"',
    157: 'self.replicate(sender, index)',
    163: 'record("applied"',
  },
]

function releasedCode(protocol: string, pattern: RecordPattern): CodeEvidence | undefined {
  const lines = numberedLines(pattern) ?? ''
  const numbers = lines.match(/\d+/g)
  if (!numbers || pattern.entity !== undefined) return undefined
  const executes = RELEASED_LINES.map((pieces) =>
    numbers.map((number) => pieces[number] ?? ''),
  ).find((pieces) => pieces.every((piece) => linesWith(protocol, piece).length === 1))
  return executes && { executes, inARow: /\d,\d/.test(lines) }
}

function quoted(protocol: string, evidence: DeclaredEvidence): DeclaredEvidence {
  if (!('kind' in evidence)) return evidence
  const { unless } = evidence
  if (!unless) return releasedCode(protocol, evidence) ?? evidence
  return { ...evidence, unless: ('kind' in unless && releasedCode(protocol, unless)) || unless }
}

export function withQuotedEvidence(document: ScenarioDocument): ScenarioDocument {
  const { protocol, rules } = document
  if (protocol === undefined || !rules) return document
  const converted = (rule: Rule): Rule => {
    const all = rule.evidence.map((each) => quoted(protocol, each))
    // Two patterns may stand for the same code.
    const evidence = [...new Map(all.map((each) => [JSON.stringify(each), each])).values()]
    return { ...rule, evidence }
  }
  const roles = rules.roles.map((role) => ({ ...role, rules: role.rules.map(converted) }))
  return { ...document, rules: { ...rules, roles } }
}
