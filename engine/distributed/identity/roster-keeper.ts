// Connects a server's gate to its coordinator, in the simulator and in a real server alike.
//
//     gate ── claims ──> the leader proposes a roster ──> log ── committed roster ──> gate

import type { NodeEffects, NodeInput } from '../../env/program.ts';
import type { CoordinatorView } from '../coordinator/coordinator.ts';
import type { Gate } from './gate.ts';

export class RosterKeeper {
  readonly #gate: Gate;
  readonly #coordinator: CoordinatorView;
  #version = 0;

  constructor(gate: Gate, coordinator: CoordinatorView) {
    this.#gate = gate;
    this.#coordinator = coordinator;
  }

  /** Steps the coordinator. The gate's identity and state may change. */
  step(nowTicks: number, input: NodeInput): NodeEffects {
    const gate = this.#gate;
    this.#coordinator.handler?.offerClaims(gate.identity, gate.claims);
    const effects = this.#coordinator.step(nowTicks, input);
    const { raft, handler, machine, storage } = this.#coordinator;
    // The first step only recovers the log, so this precedes any vote.
    if (input.type === 'start' && storage?.image.term === 0) gate.reportEmptyLog();
    if (raft && handler && machine && machine.state.version !== this.#version) {
      const { version, roster } = machine.state;
      this.#version = version;
      if (roster !== undefined) gate.adopt(roster);
      if (handler.hasAppliedTerm(raft)) gate.confirmLog();
    }
    return effects;
  }
}
