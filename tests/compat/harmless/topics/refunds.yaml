name: refunds
acls: [{user: billing, role: read}]
