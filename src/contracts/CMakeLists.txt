baolian_library(contracts WITHOUT adjudication PUBLIC baolian::core baolian::crypto baolian::ledger)
