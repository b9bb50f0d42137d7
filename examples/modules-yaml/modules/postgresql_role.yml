doc: Manages a role of PostgreSQL. Run it as the user postgres (become_user).
args:
  name: {doc: The role., example: app}
  login: {type: bool, default: true, doc: Whether the role may log in., example: false}
  connections: {type: int, default: -1, doc: How many connections it may have; -1 for any number., example: 20}
vars:
  psql: ["psql", "--no-psqlrc", "--quiet", "--tuples-only", "--no-align", "--set=ON_ERROR_STOP=1", "--set=name=${name}"]
  options: ${login?then("LOGIN", "NOLOGIN")} CONNECTION LIMIT ${connections}
probes:
  role:
    command: ["${psql}"]
    input: "SELECT row_to_json(r) FROM pg_roles r WHERE rolname = :'name';"
    read: json
    missing: {}
properties:
  role:
    now: role.rolname?has_content
    wanted: true
    steps: [{run: ["${psql}"], input: 'CREATE ROLE :"name" ${options};'}]
  login:
    now: role.rolcanlogin!login
    wanted: login
    steps: [{run: ["${psql}"], input: 'ALTER ROLE :"name" ${options};'}]
  connections:
    now: role.rolconnlimit!connections
    wanted: connections
    steps: [{run: ["${psql}"], input: 'ALTER ROLE :"name" ${options};'}]
footprint:
  - resource: PostgreSQL role
    name: ${name}
    settings: {login: "${login}", connections: "${connections}"}
