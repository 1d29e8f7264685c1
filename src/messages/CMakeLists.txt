baolian_library(messages PUBLIC baolian::core nlohmann_json::nlohmann_json)
