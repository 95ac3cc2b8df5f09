/** The commands of a block that shows a terminal, without their prompts and what they print. */
export function commandsIn(block: string): readonly string[] {
  return block.match(/(?<=^\$ )(?:.*\\\n)*.*/gm) ?? [];
}
