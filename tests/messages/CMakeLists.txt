baolian_test(baolian_messages_test LABEL unit SOURCES catalogue_test.cpp LINK baolian::messages)
