// The contents of the editor: SQL or lines from a log, and the values of its placeholders.

import { SvelteMap } from 'svelte/reactivity';
import { type Connection, TEXT_LENGTH_MAX } from './actions.ts';
import { fillTemplate, readTemplate } from './log/template.ts';
import { OPENING_QUERY } from './sample.ts';

export class Draft {
  connection: Connection = $state('A');
  text = $state(OPENING_QUERY);
  /** A typed value survives edits of the text for as long as its parameter stays the same. */
  readonly #typed = new SvelteMap<string, string>();
  readonly #template = $derived(readTemplate(this.text.length > TEXT_LENGTH_MAX ? '' : this.text));

  readonly parameters = $derived(this.#template.parameters);
  readonly values = $derived(
    this.parameters.map(({ value }, index) => this.#typed.get(this.#keyOf(index)) ?? value),
  );
  /** The text to run. */
  readonly sql = $derived(fillTemplate(this.#template, this.values));
  readonly isTooLong = $derived(Math.max(this.text.length, this.sql.length) > TEXT_LENGTH_MAX);

  /** Replaces the contents with a statement that the lab has chosen. */
  show({ who, text }: { readonly who: Connection; readonly text: string }): void {
    this.connection = who;
    this.text = text;
  }

  setValue(index: number, value: string): void {
    this.#typed.set(this.#keyOf(index), value);
  }

  #keyOf(index: number): string {
    return JSON.stringify([index, this.parameters[index]]);
  }
}
