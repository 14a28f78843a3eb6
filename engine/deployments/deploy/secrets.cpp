#include "deploy/secrets.h"

#include "redact/messages.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

namespace halab::deploy {

redact::Redactor makeRedactor(const Deployment& deployment, redact::RedactionPolicy policy)
{
    redact::Redactor redactor(std::move(policy));
    std::set<std::string_view> seenFiles; // replicas share most of them
    for (const DeployedServer& server : deployment.servers)
        redactor.redactValue(server.name, "name", server.name);
    // A webhook's URL may end with the name of a job or an alert, so these names must be known first.
    auto servers = deployment.serversOfKind(ServerKind::Prometheus);
    std::ranges::copy(deployment.serversOfKind(ServerKind::Alertmanager), std::back_inserter(servers));
    for (const DeployedServer* server : servers) {
        for (const auto* files : {&server->files, &server->operatorGeneratedFiles})
            for (const ServerFile& file : *files)
                if (seenFiles.insert(file.document.text).second)
                    redactor.redactFile(file.path, file.document.text);
        for (const ServerFlag& flag : server->flags)
            redactor.redactValue(server->name, flag.name, flag.value.value);
        for (const auto& [name, text] : server->environment)
            redactor.redactValue(server->name, name, text.value);
    }
    return redactor;
}

redact::SecretSet findSecrets(const Deployment& deployment)
{
    return makeRedactor(deployment, redact::messagePolicy()).secrets();
}

} // namespace halab::deploy
