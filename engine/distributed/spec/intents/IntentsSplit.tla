----------------------------- MODULE IntentsSplit -----------------------------
\* A pitfall of a design with write intents: a range splits while a transaction has intents in both
\* halves. The model has one writer and the keys 1 and 2. FerrisDB does not use this design (decision
\* 0021).
\*
\* The coordinator asks ranges to resolve spans of keys, and collects the commit record once every span
\* is resolved. If a range acknowledges the whole requested span (Exact = FALSE), the record is collected
\* while the other half still has its intent. That half then treats the intent as aborted, and half of a
\* committed transaction is lost. The range must instead report the keys that it actually resolved (Exact
\* = TRUE), so that the coordinator continues with the rest.
\*
\* Run: java -cp tla2tools.jar tlc2.TLC -deadlock -config IntentsSplit.cfg IntentsSplit
EXTENDS Naturals
CONSTANTS Exact
VARIABLES len, floor, record, R, intents, values, right, resolved, committed
vars == <<len, floor, record, R, intents, values, right, resolved, committed>>
Init == /\ len = 1 /\ floor = 0 /\ record = "none" /\ R = 0 /\ intents = {} /\ values = {} /\ resolved = {}
        /\ right = "left's" /\ committed = FALSE     \* right: the range that owns key 2
Prepare == /\ R = 0 /\ R' = len /\ intents' = {1, 2}
           /\ UNCHANGED <<len, floor, record, values, right, resolved, committed>>
Commit == /\ R > 0 /\ record = "none" /\ ~committed /\ R >= floor
          /\ len' = len + 1 /\ record' = "commit" /\ committed' = TRUE
          /\ UNCHANGED <<floor, R, intents, values, right, resolved>>
Floor == floor < len /\ floor' = floor + 1 /\ UNCHANGED <<len, record, R, intents, values, right, resolved, committed>>
\* The new range takes over key 2, including its intent.
Split == right = "left's" /\ right' = "its own" /\ UNCHANGED <<len, floor, record, R, intents, values, resolved, committed>>
\* The coordinator asks the left range to resolve the span from 1 to 2.
AskLeft == /\ record = "commit"
           /\ LET own == IF right = "left's" THEN {1, 2} ELSE {1} IN
              /\ values' = values \cup (intents \cap own) /\ intents' = intents \ own
              /\ resolved' = resolved \cup IF Exact THEN own ELSE {1, 2}
           /\ UNCHANGED <<len, floor, record, R, right, committed>>
AskRight == /\ record = "commit" /\ right = "its own" /\ 2 \notin resolved
            /\ values' = values \cup (intents \cap {2}) /\ intents' = intents \ {2} /\ resolved' = resolved \cup {2}
            /\ UNCHANGED <<len, floor, record, R, right, committed>>
Collect == /\ record = "commit" /\ resolved = {1, 2} /\ R < floor /\ record' = "none"
           /\ UNCHANGED <<len, floor, R, intents, values, right, resolved, committed>>
\* A range that finds an old intent asks for its record: none, and R below the floor, means aborted.
DropOrphan(k) == /\ k \in intents /\ record = "none" /\ R < floor /\ intents' = intents \ {k}
                 /\ UNCHANGED <<len, floor, record, R, values, right, resolved, committed>>
Next == Prepare \/ Commit \/ Floor \/ Split \/ AskLeft \/ AskRight \/ Collect \/ \E k \in {1, 2} : DropOrphan(k)
Spec == Init /\ [][Next]_vars
NothingIsLost == committed => values \cup intents = {1, 2}
=============================================================================
