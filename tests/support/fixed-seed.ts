// Property tests use a fixed seed, so that a commit always gets the same result. The nightly workflow
// sets PROPERTY_SEED to try new ones. A test that names its own seed keeps it.

import * as fc from 'fast-check';
import { sampleSize } from './tiers.ts';

fc.configureGlobal({ seed: Number(process.env['PROPERTY_SEED'] ?? 1), numRuns: sampleSize(100) });
