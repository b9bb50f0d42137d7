expected_name: node0
