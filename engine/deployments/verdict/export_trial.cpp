#include "verdict/export_trial.h"

#include "base/i18n.h"
#include "base/text.h"
#include "convert/export_additions.h"
#include "deploy/sources/source.h"
#include "verdict/doubts.h"

#include <algorithm>
#include <utility>

namespace halab::verdict {

namespace {

/// Returns the export as it will be once the user has replaced the lab's webhook with real services.
exports::ExportResult withOutsideServices(exports::ExportResult exported)
{
    for (exports::ExportedFile& file : exported.files)
        for (deploy::AnnotatedLine& line : file.lines) {
            // The heartbeat comes first, because its URL may begin with that of the notifications.
            for (const std::string& url : exported.trialPlan.labHeartbeatUrls)
                replaceAll(line.text, url, convert::assumedHeartbeatUrl);
            for (const std::string& url : exported.trialPlan.labNotificationUrls)
                replaceAll(line.text, url, "http://notifications.example/");
        }
    return exported;
}

} // namespace

Result<DrillInput> makeTrialInput(const exports::ExportResult& exported)
{
    const deploy::DeploymentInput files = exports::readExportBack(withOutsideServices(exported));
    const auto count = static_cast<std::size_t>(std::ranges::count_if(files.deployment.servers,
        [](const deploy::DeployedServer& server) { return server.prometheus || server.alertmanager; }));
    if (count != exported.serverCount)
        return fail(ErrorKind::NotFound,
            formatText(I18n::tr("HA Lab finds %1 of the %2 servers when it reads these files back."),
                {std::to_string(count), std::to_string(exported.serverCount)}));
    auto input = makeDrillInput(files);
    HALAB_TRY(input);
    const exports::TrialPlan& plan = exported.trialPlan;
    for (const auto& [receiver, reason] : plan.brokenReceivers)
        input->doubts.push_back({.text = reason, .promises = promisesAffectedBy(deploy::AlertingImpact::Delivery)});
    if (!plan.labHeartbeatUrls.empty())
        input->cluster.caveats.push_back(I18n::tr(
            "This assumes that you send the heartbeat to a service outside your machines. Its URL is still missing."));
    if (!plan.brokenAddresses.empty())
        input->cluster.caveats.push_back(
            formatText(I18n::tr("Mocks answered at these addresses, where nothing will answer for real: %1."),
                {joined(plan.brokenAddresses)}));
    return input;
}

exports::ExportResult withVerdict(exports::ExportResult exported, drill::ClusterVerdict verdict)
{
    if (!exported.correctedFaults.empty()) // They explain why this verdict is better than that of the design.
        verdict.problems.push_back({.findingIndices = {},
            .tone = drill::VerdictTone::Warning,
            .title = I18n::tr("These files are better than your design, because the export has corrected its faults."),
            .causeId = "corrected-by-export",
            .cause = formatText(I18n::tr("Only in the design: %1"), {joined(exported.correctedFaults, " ")})});
    exported.verdict = std::move(verdict);
    exports::writeExportDocuments(exported);
    return exported;
}

exports::ExportResult runExportTrial(exports::ExportResult exported, const TrialProgress& progress)
{
    auto input = makeTrialInput(exported);
    if (!input)
        return withVerdict(std::move(exported), makeVerdict(resultOfError(input.error())));
    DeploymentDrill drill(std::move(*input), optionsFor(trialDepth));
    drill.finish({}, [&] { return progress && !progress(drill.completedRunCount(), drill.runCount()); });
    return withVerdict(std::move(exported), makeVerdict(drill.result()));
}

} // namespace halab::verdict
