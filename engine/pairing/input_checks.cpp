#include "pairing/input_checks.h"

#include "lint/deployment_view.h"
#include "lint/server_facts.h"
#include "pairing/platform.h"

#include <algorithm>

namespace halab::pairing {

Status checkServers(const PairDraft& draft)
{
    const lint::DeploymentView view(draft.input());
    for (const ServerKind kind : {ServerKind::Prometheus, ServerKind::Alertmanager})
        if (draft.members(kind).empty())
            return refuse(I18n::tr("These files start no %1. A pair needs both programs."), {lint::kindName(kind, 1)});
    const auto prometheus = draft.members(ServerKind::Prometheus);
    for (const PairMember& member : prometheus) {
        if (prometheus.size() > 1 && view.groupOf(*member.server).servers.size() == 1)
            return refuse(I18n::tr("There are several Prometheus servers, and %1 has other targets than the rest. HA "
                                   "Lab pairs only one."),
                {member->name});
        if (const auto& setup = member->prometheus; setup && !isManaged(member) &&
            member->operatorGeneratedFiles.empty() &&
            std::ranges::none_of(setup->alertmanagers, lint::hasAlertmanagerTargets))
            return refuse(
                I18n::tr("%1 sends its alerts to no Alertmanager. Connect them first."), {member->baseName()});
    }
    return {};
}

} // namespace halab::pairing
