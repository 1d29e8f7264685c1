# tests of src/net
baolian_test(baolian_net_test LABEL unit
  SOURCES frame_queue_test.cpp hello_test.cpp http_target_test.cpp https_client_test.cpp
          https_server_test.cpp mesh_attack_test.cpp net_bench.cpp net_fixture.cpp
          peer_mesh_test.cpp raw_tls.cpp relayed_mesh_test.cpp tls_identity_test.cpp
  LINK baolian::net OpenSSL::SSL Threads::Threads)
