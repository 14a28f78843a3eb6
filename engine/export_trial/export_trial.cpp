#include "export_trial/export_trial.h"

#include "base/i18n.h"
#include "deploy/sources/source.h"
#include "export/plan.h"

#include <algorithm>
#include <utility>

namespace halab::export_trial {

namespace {

TrialSteps readBackAndBeginTrial(const exports::ExportResult& exported, const TrialProgress& progress)
{
    deploy::Deployment deployment = exports::readExportBack(exported).deployment;
    const deploy::Deployment resolved = exports::withoutOperator(deployment).value_or(deployment);
    for (std::size_t i = 0; i < deployment.servers.size(); ++i) // Many fields of the operator become flags.
        deployment.servers[i].flags = resolved.servers[i].flags;
    std::size_t count = 0;
    for (deploy::DeployedServer& server : deployment.servers) {
        count += server.prometheus || server.alertmanager ? 1 : 0;
        if (!server.version && server.image.empty()) // Assume the packages of Debian 13.
            server.version = exports::debianReleaseOf(server.kind, true).version;
    }
    if (count == exported.serverCount)
        return beginTrial(deployment, exported.trialPlan, progress);
    const auto reason = formatText(I18n::tr("HA Lab finds %1 of the %2 servers when it reads these files back."),
        {std::to_string(count), std::to_string(exported.serverCount)});
    return [plan = exported.trialPlan, reason] { return skippedTrialOutcomes(plan, reason); };
}

} // namespace

std::function<std::optional<exports::ExportResult>()> beginExportTrial(
    exports::ExportResult exported, TrialProgress progress)
{
    return [what = std::move(exported), progress = std::move(progress),
               steps = TrialSteps()]() mutable -> std::optional<exports::ExportResult> {
        if (!steps)
            steps = readBackAndBeginTrial(what, progress);
        auto outcomes = steps();
        if (!outcomes)
            return std::nullopt;
        what.outcomes = std::move(*outcomes);
        exports::writeExportDocuments(what);
        return std::move(what);
    };
}

exports::ExportResult runExportTrial(exports::ExportResult exported, const TrialProgress& progress)
{
    for (const auto step = beginExportTrial(std::move(exported), progress);;)
        if (auto out = step())
            return std::move(*out);
}

} // namespace halab::export_trial
