// The input and the output of a world: actions and events.

/** An action on a world. Must be plain JSON. */
export interface AnyAction {
  readonly do: string;
}

/**
 * A power cut. It fires inside the previous action, after that action's `after`-th event (`after`
 * >= 1), or between actions if `after` is absent. The player reserves the name `cut`.
 */
export interface Cut extends AnyAction {
  readonly do: 'cut';
  readonly after?: number;
}

/** An event emitted by a world. */
export interface AnyEvent {
  readonly type: string;
}
