/** The mailbox itself: its active form on each node that has run it, and its passive form on disk. */
import type { Lesson } from '../../../analysis/lesson/description.ts'
import type { Field, Tone } from '../../../analysis/lesson/figure.ts'

export const messagesIn = (contents: string): string[] =>
  contents
    .split(',')
    .filter(Boolean)
    .map((id) => `m${id}`)

const MESSAGES_SHOWN = 4
const OPERATIONS: Field = { text: 'operations', fields: [{ text: 'DELIVER' }, { text: 'READ' }] }

function boxes(messages: readonly string[], tone: Tone): Field[] {
  if (messages.length === 0) return [{ text: 'empty', tone: 'muted' }]
  const shown =
    messages.length > MESSAGES_SHOWN ? ['…', ...messages.slice(1 - MESSAGES_SHOWN)] : messages
  return shown.map((text) => ({ text, tone }))
}

export function describeObject(lesson: Lesson, capability: string): void {
  const records = lesson.records(
    'ejectActivated',
    'ejectChanged',
    'ejectDeactivated',
    'ejectStored',
    'crash',
    'diskLost',
  )
  lesson.figure('object', (now) => {
    const active = new Map<string, string[]>()
    const forms = new Map<string, Field>()
    let passive: Field = { text: 'No checkpoint on disk', tone: 'muted' }
    for (const record of now.past(records)) {
      const { host } = record
      if (record.type === 'ejectStored') {
        const fields = boxes(messagesIn(record.contents), 'strong')
        passive = { text: `Passive form on ${host}’s disk`, fields }
      } else if (record.type === 'diskLost')
        passive = { text: `${host}’s disk has failed`, tone: 'loss' }
      else if (record.type === 'ejectDeactivated') {
        active.delete(host)
        forms.delete(host)
      } else if (record.type === 'crash') {
        const lost = active.get(host)
        active.delete(host)
        if (lost)
          forms.set(host, {
            text: `${host} crashed with`,
            tone: 'loss',
            fields: boxes(lost, 'loss'),
          })
      } else {
        const messages = messagesIn(record.contents)
        active.set(host, messages)
        const state = boxes(messages, 'strong')
        forms.set(host, {
          text: `Active form in ${host}’s memory`,
          tone: 'request',
          // Beside another form only the state matters.
          fields: [...forms.keys()].some((other) => other !== host)
            ? state
            : [OPERATIONS, { text: 'state', fields: state }],
        })
      }
    }
    return {
      type: 'message',
      title: 'The mailbox',
      stacked: true,
      fields: [{ text: `Clients’ capability: “${capability}”` }, ...forms.values(), passive],
    }
  })
}
