-------------------------------- MODULE Fetch --------------------------------
\* A storage server that completes its feeder's response with writes from log servers.
\*
\*     response   4 batch | 5 joins range 2 | 6 batch      the server has range 1
\*     fetches    ranges 1 and 2 of both batches
\*     applies    range 1 at 4, and both ranges at 6
\*
\* Every batch has two commits. Commit 1 writes to range 1. Commit 2 writes a key with a versionstamp,
\* which lies in range 1 until it is filled in, and in range 2 afterward. An entry's time is its version.
\* Modeled: a lagging feeder; joins and removals within a response; commits that wrote nothing; parts
\* that arrive in any order; log servers that lack the batch; responses that are abandoned.
\* Not modeled: copying a range (Storage.tla); `trimmed` (Followers.tla); liveness.
\*
\* Run: java -cp tla2tools.jar tlc2.TLC -deadlock -config Fetch.cfg Fetch
\* "Bug" removes one rule; each of these breaks an invariant (README.md): "current ranges only",
\* "final ranges only", "aborted commits write", "select before stamping", "time of the fetch",
\* "apply without every part", "missing batch is empty".
EXTENDS Naturals, Sequences, TLC
CONSTANTS MaxLog, Bug
VARIABLES log,      \* <<"batch", the commits that wrote nothing>> or <<"map", the server's new ranges>>
          applied,
          upTo,     \* the end of the pending response; equal to `applied` if there is none
          parts,    \* per version of that response: the writes fetched so far
          stream    \* the writes that the server has applied
vars == <<log, applied, upTo, parts, stream>>
Now == Len(log)
RECURSIVE Ranges(_)
Ranges(v) == IF v = 0 THEN {1} ELSE IF log[v][1] = "map" THEN log[v][2] ELSE Ranges(v - 1)
Batches(after, last) == {v \in after + 1 .. last : log[v][1] = "batch"}
Write(v, i, time) == [version |-> v, range |-> i, time |-> time]

Init == log = <<>> /\ applied = 0 /\ upTo = 0 /\ parts = <<>> /\ stream = {}

Commit == /\ Now < MaxLog /\ UNCHANGED <<applied, upTo, parts, stream>>
          /\ \/ \E skipped \in {{}, {1}, {2}} : log' = Append(log, <<"batch", skipped>>)
             \/ \E ranges \in (SUBSET {1, 2}) \ {Ranges(Now)} : log' = Append(log, <<"map", ranges>>)
Follow == upTo' \in applied + 1 .. Now /\ parts' = <<>> /\ UNCHANGED <<log, applied, stream>>

Wanted == CASE Bug = "current ranges only" -> Ranges(applied)
            [] Bug = "final ranges only" -> Ranges(upTo)
            [] OTHER -> UNION {Ranges(v) : v \in applied..upTo}
Part(v) == LET commits == {1, 2} \ (IF Bug = "aborted commits write" THEN {} ELSE log[v][2])
               selected == {i \in commits : (IF Bug = "select before stamping" THEN 1 ELSE i) \in Wanted}
           IN {Write(v, i, IF Bug = "time of the fetch" THEN Now ELSE v) : i \in selected}
Missing == Batches(applied, upTo) \ DOMAIN parts
Receive(v, writes) == parts' = parts @@ (v :> writes) /\ UNCHANGED <<log, applied, upTo, stream>>
\* A log server that has lost or deleted the batch must say so, and the storage server then asks another.
Get(v) == Receive(v, Part(v)) \/ (Bug = "missing batch is empty" /\ Receive(v, {}))
\* The parts may cover more than the server's ranges at their versions, so the server filters them.
Apply == /\ upTo > applied /\ (Missing = {} \/ Bug = "apply without every part")
         /\ stream' = stream \cup UNION {{w \in parts[v] : w.range \in Ranges(v)} : v \in DOMAIN parts}
         /\ applied' = upTo /\ parts' = <<>> /\ UNCHANGED <<log, upTo>>

Next == Commit \/ Follow \/ Apply \/ \E v \in Missing : Get(v)
Spec == Init /\ [][Next]_vars

\* The server has applied exactly what rule 8 would have sent it on the direct path.
SameStream == stream = UNION {{Write(v, i, v) : i \in Ranges(v) \ log[v][2]} : v \in Batches(0, applied)}
=============================================================================
