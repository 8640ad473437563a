"""Code that all commands share: options, help, building the request and printing the result."""
