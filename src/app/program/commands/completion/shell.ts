import type { Suggestion } from './suggest.js';

export const SHELLS = ['bash', 'zsh', 'fish'] as const;

export type Shell = (typeof SHELLS)[number];

/**
 * Each script asks sameview for completions, and falls back to file names if there are none. No
 * script evaluates what the user typed.
 */
export const SCRIPTS: Readonly<Record<Shell, string>> = {
  bash: `# Completes sameview in bash.
_sameview() {
  local IFS=$'\\n'
  COMPREPLY=($("$1" completion bash -- "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null))
}
complete -o default -F _sameview sameview
`,
  zsh: `#compdef sameview
# Completes sameview in zsh.
_sameview() {
  local -a found
  found=("\${(@f)$("$words[1]" completion zsh -- "\${(@)words[2,CURRENT]}" 2>/dev/null)}")
  if [[ -n "$found" ]]; then _describe sameview found; else _files; fi
}
if [[ "$funcstack[1]" = _sameview ]]; then _sameview "$@"; else compdef _sameview sameview; fi
`,
  fish: `# Completes sameview in fish.
function __sameview_complete
  set -l words (commandline --tokenize --cut-at-cursor --current-process)
  set -l current (commandline --current-token --cut-at-cursor)
  set -l found ($words[1] completion fish -- $words[2..] "$current" 2>/dev/null)
  if set -q found[1]
    printf '%s\\n' $found
  else
    # Fish completes the arguments of an unknown command as files, however they are quoted.
    complete --do-complete "__sameview_file $current"
  end
end
complete --command sameview --no-files --keep-order --arguments '(__sameview_complete)'
`,
};

/** Formats a suggestion for a shell's completion script. */
export function suggestionLine({ word, description }: Suggestion, shell: Shell): string {
  if (shell === 'bash' || description === '') return `${word}\n`;
  if (shell === 'fish') return `${word}\t${description}\n`;
  return `${word.replaceAll(':', '\\:')}:${description}\n`;
}
