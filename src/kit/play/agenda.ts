// A queue of tasks in order of virtual time. Tasks with equal times keep their insertion order.

interface Task {
  readonly atMs: number;
  readonly act: (nowMs: number) => void;
}

export class Agenda {
  /** Latest first, so that the next task is popped. A run has few pending tasks. */
  readonly #tasks: Task[] = [];

  /** The time of the next task, or Infinity if there is none. */
  get nextMs(): number {
    return this.#tasks[this.#tasks.length - 1]?.atMs ?? Number.POSITIVE_INFINITY;
  }

  add(atMs: number, act: (nowMs: number) => void): void {
    const tasks = this.#tasks;
    let place = tasks.length;
    for (; place > 0 && (tasks[place - 1] as Task).atMs <= atMs; place--)
      tasks[place] = tasks[place - 1] as Task;
    tasks[place] = { atMs, act };
  }

  clear(): void {
    this.#tasks.length = 0;
  }

  runNext(): void {
    const task = this.#tasks.pop();
    task?.act(task.atMs);
  }

  /** Runs all tasks before `endMs`, including those that are added along the way. */
  runUntil(endMs: number): void {
    while (this.nextMs < endMs) this.runNext();
  }
}
