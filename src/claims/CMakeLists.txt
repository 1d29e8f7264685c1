baolian_library(claims PUBLIC baolian::core baolian::crypto baolian::ledger baolian::contracts baolian::adjudication)
