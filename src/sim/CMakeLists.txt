add_subdirectory(engine)
baolian_library(sim WITHOUT engine
  PUBLIC baolian::core baolian::crypto baolian::consensus baolian::ledger baolian::contracts
         baolian::adjudication baolian::vault baolian::attestation baolian::claims baolian::replica baolian::engine_node)
