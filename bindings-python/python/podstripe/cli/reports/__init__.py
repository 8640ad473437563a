"""Human-readable reports, each named after its module in `commands`, and the plots."""
