name: invoices
replicas: 3
email: sales@example.com
