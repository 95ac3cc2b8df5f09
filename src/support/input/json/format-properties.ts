import type { FormatName } from '../format.js';

/** The schema properties that say what a JSON file is. The schema of every format has them. */
export function formatProperties<Name extends FormatName>(name: Name) {
  return {
    $schema: {
      type: 'string',
      description: 'The path or URL of this schema, for editors. sameview ignores it.',
    },
    format: { const: `sameview/${name}` },
  } as const;
}

/** The fields that give a file its meaning, for comparing or hashing it. */
export function withoutSchemaKey<Fields extends object>(fields: Fields): Omit<Fields, '$schema'> {
  const { $schema: _, ...others }: Fields & { readonly $schema?: unknown } = fields;
  return others;
}
