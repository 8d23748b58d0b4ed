// Restores a backup in the calling thread, on any storage backend.

import type { Mountable, Volume } from '../../env/files.ts';
import { type RestoreReport, Restorer } from '../../lsm/restorer.ts';
import { yieldIfDue } from '../scheduling.ts';
import { newIdentity } from './new-identity.ts';

/** A restore in progress. */
export class Restoration {
  readonly #volume: Volume<string>;
  readonly #restorer: Restorer;

  /** Mounts the target. Throws the same errors as `restore`. */
  static async begin(target: Mountable): Promise<Restoration> {
    const volume = await target.mount();
    try {
      return new Restoration(volume, new Restorer(volume.files, newIdentity()));
    } catch (error) {
      await volume.close();
      throw error;
    }
  }

  private constructor(volume: Volume<string>, restorer: Restorer) {
    this.#volume = volume;
    this.#restorer = restorer;
  }

  /** Writes the next part of the stream. If this throws, the caller must call `undo`. */
  async push(chunk: Uint8Array): Promise<void> {
    await yieldIfDue();
    for (const _ of this.#restorer.pushInSteps(chunk))
      if (this.#volume.upkeepDue) await this.#volume.upkeep();
  }

  /** Completes the restore, or rolls it back and throws. */
  async end(): Promise<RestoreReport> {
    try {
      const report = this.#restorer.finish();
      await this.#volume.close();
      return report;
    } catch (error) {
      await this.undo();
      throw error;
    }
  }

  /** Deletes the files written so far. */
  async undo(): Promise<void> {
    this.#restorer.undo();
    await this.#volume.close();
  }
}
