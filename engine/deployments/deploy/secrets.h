#pragma once

// Applies the redaction library to a deployment, for findings, drills and exports.

#include "deploy/deployment.h"
#include "redact/redactor.h"

namespace halab::deploy {

/// Returns a Redactor that knows the secrets in the files, flags and environment variables of every Prometheus and
/// Alertmanager.
redact::Redactor makeRedactor(const Deployment& deployment, redact::RedactionPolicy policy);

/// Returns the secrets of a deployment for redact::redactMessage() and redact::redactExcerpt().
redact::SecretSet findSecrets(const Deployment& deployment);

} // namespace halab::deploy
