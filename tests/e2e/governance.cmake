baolian_e2e(governance)
baolian_e2e(governance_raft SCRIPT governance ARGUMENTS --consensus raft --protocol-version 2)
baolian_e2e(joining ARGUMENTS --protocol-version 2)  # with `keys pass`; e2e_consortium joins with evaluators
baolian_e2e(emergency)
baolian_e2e(version_3)
