#include "export/target.h"

#include "base/i18n.h"
#include "base/text.h"
#include "check/linter.h"
#include "deploy/secrets.h"
#include "deploy/sources/source.h"
#include "export/plan.h"
#include "export/writers.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace halab::deploy {

const ExportedFile* ExportResult::file(std::string_view path) const
{
    const auto found = std::ranges::find(files, path, &ExportedFile::path);
    return found == files.end() ? nullptr : &*found;
}

std::string summarizeChanges(const ExportedFile& file)
{
    if (file.isGenerated)
        return I18n::tr("new");
    const auto count = [&](AnnotatedLine::Origin origin) {
        return std::ranges::count(file.lines, origin, &AnnotatedLine::origin);
    };
    const auto added = count(AnnotatedLine::Origin::Added), changed = count(AnnotatedLine::Origin::Changed);
    if (added == 0 && changed == 0)
        return I18n::tr("unchanged");
    std::string out = added == 0 ? "" : halab::formatText(I18n::tr("%1 added"), {std::to_string(added)});
    if (changed > 0)
        out += (out.empty() ? "" : ", ") + halab::formatText(I18n::tr("%1 changed"), {std::to_string(changed)});
    return out;
}

namespace {

std::vector<lint::CheckFinding> lintExport(const ExportResult& exported)
{
    std::map<std::string, std::string> texts;
    for (const ExportedFile& file : exported.files)
        texts[file.path] = textOf(file.lines);
    return lint::checkDeployment(readDeployment(std::move(texts)));
}

/// Chooses the guarantees (ExportPromise) to test in a simulated run of the exported files, and adds them to
/// `out.trialPlan`. Includes the guarantee of each verification step. The other guarantees depend on which servers are
/// exported.
void addPromises(const ExportPlan& plan, ExportResult& out)
{
    auto& promises = out.trialPlan.promises;
    for (const VerificationStep& proof : out.verificationSteps)
        if (proof.promise)
            promises.insert(*proof.promise);
    if (!plan.prometheus.empty())
        promises.insert(ExportPromise::AllServersScraped);
    if (!plan.alertmanager.empty())
        promises.insert(ExportPromise::TestAlert);
    if (!out.trialPlan.prometheusDownAlert.empty())
        promises.insert(ExportPromise::PrometheusStops);
    if (plan.alertmanager.size() > 1)
        promises.insert(ExportPromise::AlertmanagerStops);
    if (!plan.prometheus.empty() && !plan.alertmanager.empty())
        promises.insert(ExportPromise::HeartbeatArrives);
}

/// Returns an error if a known secret appears in the exported files. Ignores the URLs that the user gave for this
/// export.
Status verifyNoSecrets(const ExportResult& exported, const ExportPlan& plan)
{
    const auto secrets = plan.redactor.secrets();
    for (const ExportedFile& file : exported.files) {
        auto text = textOf(file.lines);
        for (const std::string& url : {plan.options->notificationUrl, plan.options->heartbeatUrl})
            if (!url.empty())
                replaceAll(text, url, " ");
        HALAB_TRY(secrets.verifyAbsent(text, file.path));
    }
    return {};
}

} // namespace

std::span<const ExportTarget> exportTargets()
{
    static constexpr std::array<ExportTarget, 7> table{{
        {"docker", I18n::trNoop("docker run commands"), false, writeDocker},
        {"compose", I18n::trNoop("one machine"), false, writeCompose},
        {"compose-two-machines", I18n::trNoop("2 or more machines"), true, writeComposeTwoMachines},
        {"debian", I18n::trNoop("packages and systemd"), true, writeDebian},
        {"kubernetes", I18n::trNoop("plain manifests"), false, writeKubernetes},
        {"operator", "prometheus-operator", false, writeOperator},
        {"helm", "kube-prometheus-stack", false, writeHelm},
    }};
    return table;
}

const ExportTarget* findExportTarget(std::string_view name)
{
    const auto found = std::ranges::find(exportTargets(), name, &ExportTarget::name);
    return found == exportTargets().end() ? nullptr : &*found;
}

Result<ExportResult> exportDeployment(
    const Deployment& deployment, const ExportTarget& target, const ExportOptions& options)
{
    if (!target.needsMachineAddresses && !options.machineAddresses.empty())
        return fail(ErrorKind::InvalidInput,
            "the target " + std::string(target.name) + " does not need machine addresses; leave them out");
    const bool isOperated = std::ranges::any_of(deployment.servers, &DeployedServer::isOperatorManaged);
    auto source = isOperated ? withoutOperator(deployment, target.name == "helm") : deployment;
    auto redactor = makeRedactor(source,
        {.scope = redact::RedactionScope::Recognized,
            .comments = redact::CommentHandling::Redact,
            .placeholder = std::string(secretPlaceholder)});
    const auto secretFlags = redactFlags(source, redactor);
    const auto plan = makeExportPlan(source, platformTraitsOf(target), options, std::move(redactor));
    HALAB_TRY(plan);
    ExportResult out;
    out.omissionNotes = plan->omissionNotes;
    out.secretNotes = plan->secretNotes;
    out.secretNotes.insert(out.secretNotes.end(), secretFlags.begin(), secretFlags.end());
    out.changeNotes = plan->changeNotes;
    out.serverCount = plan->prometheus.size() + plan->alertmanager.size();
    out.trialPlan = {.promises = {ExportPromise::ServersStart},
        .prometheusDownAlert = plan->prometheusDownAlert,
        .severity = plan->severity,
        .heartbeatAlert = plan->heartbeatAlert};
    target.write(*plan, out);
    reportPlacementChanges(target, *plan, out);
    addPromises(*plan, out);
    out.findings = lintExport(out);
    addReadme(target, *plan, out);
    HALAB_TRY(verifyNoSecrets(out, *plan));
    std::ranges::sort(out.files, {}, &ExportedFile::path);
    return out;
}

} // namespace halab::deploy
