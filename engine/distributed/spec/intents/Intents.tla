------------------------------ MODULE Intents ------------------------------
\* Two pitfalls of a design with write intents, in which a coordinator decides each transaction and
\* ranges hold its intents until they are resolved. The model has one key and blind writes. FerrisDB does
\* not use this design (decision 0021).
\*
\* 1. Intents.cfg: a client that lost the response asks for its transaction record, and is told "aborted"
\*    although it committed. "No record, and R below the floor" implies an abort only for a range that
\*    still has the intent.
\* 2. IntentsRead.cfg: a reader scans a range, and then asks the coordinator about the intents that it
\*    saw. If an intent is resolved and its record collected in between, the reader misses a committed
\*    write. SecondLook = TRUE fixes this by reading the versions again at the end.
\*
\* Run: java -cp tla2tools.jar tlc2.TLC -deadlock -config Intents.cfg Intents
EXTENDS Naturals, FiniteSets
CONSTANTS Writer, MaxLen, SecondLook
VARIABLES len, floor, rec, cv, did, R, ph, intents, vers, sfloor, rph, rR, seen, status, got, told
vars == <<len, floor, rec, cv, did, R, ph, intents, vers, sfloor, rph, rR, seen, status, got, told>>
reader == <<rph, rR, seen, status, got>>
Max(S) == CHOOSE x \in S : \A y \in S : y <= x
Init == /\ len = 1 /\ floor = 0 /\ sfloor = 0 /\ intents = {} /\ vers = {}
        /\ rec = [u \in Writer |-> "none"] /\ cv = [u \in Writer |-> 0] /\ did = [u \in Writer |-> 0]
        /\ R = [u \in Writer |-> 0] /\ ph = [u \in Writer |-> "new"] /\ told = [u \in Writer |-> "nothing"]
        /\ rph = "new" /\ rR = 0 /\ seen = [v |-> {}, i |-> {}] /\ status = [u \in Writer |-> 0] /\ got = 0
\* Writers make blind writes, so nothing conflicts. A write is represented by its version.
Prepare(u) == /\ ph[u] = "new" /\ len >= sfloor /\ ph' = [ph EXCEPT ![u] = "prepared"] /\ R' = [R EXCEPT ![u] = len]
              /\ intents' = intents \cup {u}
              /\ UNCHANGED <<len, floor, rec, cv, did, vers, sfloor, told, reader>>
Commit(u) == /\ ph[u] = "prepared" /\ rec[u] = "none" /\ did[u] = 0 /\ R[u] >= floor /\ len < MaxLen
             /\ len' = len + 1 /\ rec' = [rec EXCEPT ![u] = "commit"] /\ cv' = [cv EXCEPT ![u] = len + 1]
             /\ did' = [did EXCEPT ![u] = len + 1]
             /\ UNCHANGED <<floor, R, ph, intents, vers, sfloor, told, reader>>
Resolve(u) == /\ u \in intents /\ (rec[u] = "commit" \/ (rec[u] = "none" /\ R[u] < floor))
              /\ intents' = intents \ {u} /\ vers' = IF rec[u] = "commit" THEN vers \cup {cv[u]} ELSE vers
              /\ UNCHANGED <<len, floor, rec, cv, did, R, ph, sfloor, told, reader>>
Collect(u) == /\ rec[u] = "commit" /\ R[u] < floor /\ u \notin intents /\ rec' = [rec EXCEPT ![u] = "none"]
              /\ UNCHANGED <<len, floor, cv, did, R, ph, intents, vers, sfloor, told, reader>>
Floor == floor < len /\ floor' = floor + 1 /\ UNCHANGED <<len, rec, cv, did, R, ph, intents, vers, sfloor, told, reader>>
RangeFloor == /\ sfloor < floor /\ (\A u \in intents : R[u] >= floor) /\ sfloor' = floor
              /\ vers' = {v \in vers : v > floor \/ \A w \in vers : w <= floor => w <= v}
              /\ UNCHANGED <<len, floor, rec, cv, did, R, ph, intents, told, reader>>
\* A client that lost the response asks for its transaction record.
AskOutcome(u) == /\ ph[u] = "prepared" /\ told[u] = "nothing"
                 /\ \/ rec[u] = "commit" /\ told' = [told EXCEPT ![u] = "committed"]
                    \/ rec[u] = "none" /\ R[u] < floor /\ told' = [told EXCEPT ![u] = "aborted"]
                 /\ UNCHANGED <<len, floor, rec, cv, did, R, ph, intents, vers, sfloor, reader>>
\* The reader, in three steps or four.
Begin == rph = "new" /\ rph' = "open" /\ rR' = len
         /\ UNCHANGED <<len, floor, rec, cv, did, R, ph, intents, vers, sfloor, told, seen, status, got>>
Look == /\ rph = "open" /\ rR >= sfloor /\ rph' = "asks" /\ seen' = [v |-> vers, i |-> intents]
        /\ UNCHANGED <<len, floor, rec, cv, did, R, ph, intents, vers, sfloor, told, rR, status, got>>
Ask(u) == /\ rph = "asks" /\ u \in seen.i /\ seen' = [seen EXCEPT !.i = @ \ {u}]
          /\ status' = [status EXCEPT ![u] = IF rec[u] = "commit" THEN cv[u] ELSE 0]   \* undecided or aborted: ignored
          /\ UNCHANGED <<len, floor, rec, cv, did, R, ph, intents, vers, sfloor, told, rph, rR, got>>
Answer == /\ rph = "asks" /\ seen.i = {} /\ (SecondLook => rR >= sfloor) /\ rph' = "done"
          /\ got' = Max({0} \cup {v \in (IF SecondLook THEN vers ELSE seen.v) \cup {status[u] : u \in Writer} : v <= rR})
          /\ UNCHANGED <<len, floor, rec, cv, did, R, ph, intents, vers, sfloor, told, rR, seen, status>>
Next == \/ Floor \/ RangeFloor \/ Begin \/ Look \/ Answer
        \/ \E u \in Writer : Prepare(u) \/ Commit(u) \/ Resolve(u) \/ Collect(u) \/ AskOutcome(u) \/ Ask(u)
Spec == Init /\ [][Next]_vars
ReadIsRight == rph = "done" => got = Max({0} \cup {did[u] : u \in {w \in Writer : did[w] <= rR}})
ToldTheTruth == \A u \in Writer : told[u] = "aborted" => did[u] = 0
=============================================================================
