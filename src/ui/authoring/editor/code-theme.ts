/** CodeMirror in the page's colours. Custom properties reach into its shadow root, so it follows the theme. */
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language'
import type { Extension } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { tags } from '@lezer/highlight'

const underline = (line: string): Record<string, string> => ({
  backgroundImage: 'none',
  textDecoration: `underline ${line}`,
  textDecorationSkipInk: 'none',
  textUnderlineOffset: '3px',
})

export const layout = EditorView.theme({
  '&': { height: '100%', backgroundColor: 'var(--surface)', color: 'var(--ink)' },
  '&.cm-focused': { outline: 'none' },
  // An outline would lie under the gutter.
  '&.cm-focused::after': {
    content: '""',
    position: 'absolute',
    inset: '0',
    border: '2px solid var(--focus)',
    pointerEvents: 'none',
  },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.5' },
  // The page's rule for fields on a touch screen does not reach into the shadow root.
  '@media (pointer: coarse)': {
    '.cm-scroller, .cm-textfield': { fontSize: 'max(16px, 1em) !important' },
  },
  '.cm-content': { padding: '8px 0', caretColor: 'var(--ink) !important' },
  '.cm-gutters': { backgroundColor: 'var(--paper)', color: 'var(--ink-3)', border: 'none' },
  '.cm-activeLineGutter': { backgroundColor: 'var(--sunken)', color: 'var(--ink)' },
  '&.cm-focused .cm-matchingBracket': { background: 'none', outline: '1px solid var(--edge)' },
  '&.cm-focused .cm-nonmatchingBracket': { background: 'none', outline: '1px dashed var(--loss)' },
  '.cm-foldPlaceholder': {
    backgroundColor: 'var(--sunken)',
    borderColor: 'var(--edge)',
    color: 'var(--ink)',
  },
  '.cm-specialChar': { color: 'var(--loss-ink)' },
  '.cm-lintRange-error': {
    ...underline('wavy var(--loss)'),
    backgroundColor: 'var(--loss-tint)',
  },
  '.cm-lintRange-warning': underline('dashed 2px var(--timer)'),
  '.cm-tooltip': {
    border: '1px solid var(--edge)',
    backgroundColor: 'var(--surface)',
    color: 'var(--ink)',
  },
  '.cm-diagnostic, .cm-completionInfo': { maxWidth: '26em', fontFamily: 'var(--sans)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { maxHeight: '16em', fontFamily: 'var(--mono)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '0 8px', lineHeight: '24px' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': {
    background: 'var(--ink)',
    color: 'var(--on-ink)',
    outline: '1px solid transparent',
    outlineOffset: '-1px',
  },
  '.cm-completionDetail': { marginLeft: '1em', fontFamily: 'var(--sans)', fontStyle: 'normal' },
})

/** No hues: beside the picture they mean request, reply and loss. */
const syntax = HighlightStyle.define([
  { tag: tags.propertyName, color: 'var(--ink-3)' },
  { tag: [tags.string, tags.number, tags.bool, tags.null], color: 'var(--ink)', fontWeight: '600' },
  { tag: [tags.separator, tags.brace, tags.squareBracket], color: 'var(--ink-3)' },
])

export const codeTheme: Extension = [layout, syntaxHighlighting(syntax)]
