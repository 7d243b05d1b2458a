/**
 * `./agora completion bash|zsh|fish`: a script that lets the shell ask complete.ts at each Tab.
 */
import type { Command } from 'commander'
import { assetPath, isPackage } from '../../platform/assets.ts'

/** With the whole path: in another folder, npx would fetch a package that is not ours. */
const agora = isPackage ? quoted(assetPath('scripts/agora.mjs')) : './agora'

const scripts = {
  // For version 3.2 or later, without the bash-completion package.
  bash: (program: string) => `# Completion for bash: source <(${agora} completion bash)
_agora() {
  local IFS=$'\\n' word=\${COMP_WORDS[COMP_CWORD]} found
  found=$(${program} "\${COMP_WORDS[@]:1:COMP_CWORD}")
  case $found in
    @file) compopt -o filenames 2>/dev/null; COMPREPLY=($(compgen -f -- "$word")) ;;
    @folder) compopt -o filenames 2>/dev/null; COMPREPLY=($(compgen -d -- "$word")) ;;
    *) COMPREPLY=($(cut -f 1 <<<"$found")) ;;
  esac
}
complete -F _agora agora
`,
  zsh: (program: string) => `#compdef agora
# Completion for zsh: source <(${agora} completion zsh)
_agora() {
  local found=$(${program} "\${(@)words[2,CURRENT]}")
  case $found in
    @file) _files ;;
    @folder) _files -/ ;;
    ?*)
      local -a lines=("\${(@f)found}")
      lines=("\${(@)lines//:/\\\\:}")
      lines=("\${(@)lines/$'\\t'/:}")
      _describe -V agora lines ;;
  esac
}
compdef _agora agora
`,
  fish: (program: string) => `# Completion for fish: ${agora} completion fish | source
function __agora
    set -l words (commandline -opc)
    set -l word (commandline -ct)
    set -l found (${program} $words[2..-1] "$word")
    switch "$found[1]"
        case @file
            __fish_complete_path $word
        case @folder
            __fish_complete_directories $word
        case '*'
            printf '%s\\n' $found
    end
end
complete -c agora -f -a '(__agora)'
`,
} as const
type Shell = keyof typeof scripts

const where = isPackage
  ? 'It completes agora and node_modules/.bin/agora, but not npx. To use it in this terminal:'
  : 'To use it in this terminal, in the folder of ./agora:'

const setUp = `
${where}
  bash   source <(${agora} completion bash)
  zsh    autoload -U compinit && compinit; source <(${agora} completion zsh)
  fish   ${agora} completion fish | source
To use it in all terminals, add the line to ~/.bashrc, ~/.zshrc or ~/.config/fish/config.fish.`

/** One word for all three shells. */
function quoted(path: string): string {
  return `'${path.replace(/['\\]/g, "'\\$&'")}'`
}

export function addCompletionCommand(program: Command): void {
  program
    .command('completion')
    .addArgument(program.createArgument('<shell>').choices(Object.keys(scripts)))
    .description('print a script that completes commands, flags, processes and ids in a shell')
    .addHelpText('after', setUp)
    .action((shell: Shell) => {
      const path = assetPath('dist/launcher/completion/complete.js')
      process.stdout.write(scripts[shell](`${quoted(process.execPath)} ${quoted(path)} -`))
    })
}
