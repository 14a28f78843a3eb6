#pragma once

// Finds what keeps Alertmanager from sending a notification. Used by lint rules, and to build the simulated copy.

#include "deploy/deployment.h"
#include "lint/deployment_view.h"

#include <vector>

namespace halab::lint {

/// Returns the templates that the receivers of `alertmanager` use, and that no file which was read defines.
std::vector<deploy::SourceValue> findUndefinedTemplates(const deploy::DeployedServer& alertmanager);

/// Returns true if each pattern under `templates` matches files, and all of them were read.
bool wereAllTemplatesRead(const deploy::DeployedServer& alertmanager);

/// An entry of `email_configs`, by its indices in alertmanager.yml.
struct MailIntegration {
    std::size_t receiver = 0, index = 0;
    const yaml::Node* smarthost = nullptr;
};

/// Returns the mail integrations that can never send with Alertmanager `release`, such as 28. Before 0.31, it speaks
/// TLS at once on port 465, and then still demands STARTTLS unless require_tls is false (notify/email/email.go).
std::vector<MailIntegration> findMailsWithDoubleTls(const yaml::Node& config, int release);

/// Returns the Prometheus or Alertmanager whose web port `from` certainly reaches at this address, or nullptr.
const deploy::DeployedServer* findServerAt(
    const DeploymentView& view, const deploy::DeployedServer& from, const std::string& host, int port);

} // namespace halab::lint
