// A simulated node's clock, which can drift and jump but is monotonic while the node runs.
//
//     node's ticks
//       |            ____/        jumped back: it holds still until time catches up
//       |        ___/
//       |      /                  jumped ahead
//       |    /
//       |  /  runs fast
//       +--------------- world's ticks
//
// 1. After a reboot the clock may be behind its earlier readings, like that of a machine with a
//    dead battery.
// 2. Conversion is exact in both directions: a timer for `t` fires at the first world tick at which
//    the node's clock reads `t` or later.
// 3. Only integer arithmetic is used. Products are split so that none exceeds 2^53.
// 4. The wall clock is this monotonic clock plus an offset, which can be stepped in either
//    direction. At boot the monotonic clock restarts from the wall clock, as in the real driver.

const MILLION = 1_000_000;

/** The maximum drift, which allows rates from 0.1 to 1.9 times the true rate. */
export const RATE_PPM_MAX = 900_000;

/** The initial settings of a clock. */
export interface ClockOptions {
  /** The drift in parts per million. A negative value makes the clock slow. */
  readonly ratePpm?: number;
  /** The reading at the start of the simulation. */
  readonly offsetTicks?: number;
}

/** Converts between world ticks and a node's ticks. */
export class NodeClock {
  /** The wall clock minus the monotonic clock. */
  wallOffsetTicks = 0;
  #ratePpm: number;
  /** The world tick of the last adjustment. */
  #worldBase = 0;
  /** The node's ticks at `#worldBase`. */
  #nodeBase: number;
  /** The minimum reading until the next boot. */
  #floor = Number.NEGATIVE_INFINITY;

  constructor(options: ClockOptions = {}) {
    this.#ratePpm = options.ratePpm ?? 0;
    this.#nodeBase = options.offsetTicks ?? 0;
  }

  get ratePpm(): number {
    return this.#ratePpm;
  }

  /** Returns the node's monotonic time, in ticks. */
  read(worldTicks: number): number {
    const ticks = this.#unbounded(worldTicks);
    return ticks < this.#floor ? this.#floor : ticks;
  }

  /** The node's wall-clock time, in ticks. */
  readWall(worldTicks: number): number {
    return this.read(worldTicks) + this.wallOffsetTicks;
  }

  /** Returns the first world tick at which the node's clock reads `nodeTicks` or later. */
  worldTicksAt(nodeTicks: number): number {
    const ahead = nodeTicks - this.#nodeBase;
    if (this.#ratePpm === 0) return this.#worldBase + ahead;
    const perMillion = MILLION + this.#ratePpm;
    const millions = Math.floor(ahead / perMillion);
    const rest = ahead - millions * perMillion;
    return this.#worldBase + millions * MILLION + Math.ceil((rest * MILLION) / perMillion);
  }

  /** Changes the rate, and moves the clock by `jumpTicks`. */
  set(worldTicks: number, ratePpm: number, jumpTicks: number): void {
    this.#floor = this.read(worldTicks);
    this.#nodeBase = this.#unbounded(worldTicks) + jumpTicks;
    this.#worldBase = worldTicks;
    this.#ratePpm = ratePpm;
  }

  /** Restarts the monotonic clock from the wall clock, regardless of earlier readings. */
  boot(): void {
    this.#nodeBase += this.wallOffsetTicks;
    this.wallOffsetTicks = 0;
    this.#floor = Number.NEGATIVE_INFINITY;
  }

  #unbounded(worldTicks: number): number {
    const passed = worldTicks - this.#worldBase;
    if (this.#ratePpm === 0) return this.#nodeBase + passed;
    const millions = Math.floor(passed / MILLION);
    const rest = passed - millions * MILLION;
    const gained = millions * this.#ratePpm + Math.floor((rest * this.#ratePpm) / MILLION);
    return this.#nodeBase + passed + gained;
  }
}
