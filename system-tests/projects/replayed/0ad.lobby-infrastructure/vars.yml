domains: [lobby.example.org]
