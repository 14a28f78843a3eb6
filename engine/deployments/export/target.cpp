#include "export/target.h"

#include "base/append_unique.h"
#include "base/i18n.h"
#include "base/text.h"
#include "deploy/secrets.h"
#include "deploy/sources/source.h"
#include "export/configuration/sample_jobs.h"
#include "export/documents/markdown.h"
#include "export/documents/promtool_features.h"
#include "export/documents/route_examples.h"
#include "export/documents/shipped_tests.h"
#include "export/plan.h"
#include "export/review/changes.h"
#include "export/review/lost_alerts.h"
#include "export/review/missing_values.h"
#include "export/targets/writers.h"
#include "lint/linter.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace halab::exports {

const ExportedFile* ExportResult::file(std::string_view path) const
{
    const auto found = std::ranges::find(files, path, &ExportedFile::path);
    return found == files.end() ? nullptr : &*found;
}

std::string summarizeChanges(const ExportedFile& file)
{
    if (file.isGenerated)
        return I18n::tr("new");
    const auto count = [&](deploy::AnnotatedLine::Origin origin) {
        return std::ranges::count(file.lines, origin, &deploy::AnnotatedLine::origin);
    };
    const auto added = count(deploy::AnnotatedLine::Origin::Added),
               changed = count(deploy::AnnotatedLine::Origin::Changed);
    if (added == 0 && changed == 0)
        return I18n::tr("unchanged");
    std::string out = added == 0 ? "" : halab::formatText(I18n::tr("%1 added"), {std::to_string(added)});
    if (changed > 0)
        out += (out.empty() ? "" : ", ") + halab::formatText(I18n::tr("%1 changed"), {std::to_string(changed)});
    return out;
}

namespace {

/// Returns whether the finding misses an Alertmanager that is outside of the input, too, and that DNS may still find.
bool namesExternalAlertmanager(const lint::CheckFinding& finding, const deploy::Deployment& input)
{
    for (const deploy::DeployedServer& server : input.servers) {
        if (finding.rule != lint::alertmanagerUnknown.id || finding.servers.size() > 1 || !server.prometheus)
            continue;
        for (const deploy::AlertmanagerTargets& entry : server.prometheus->alertmanagers)
            for (const deploy::SourceValue& target : entry.targets.staticTargets)
                if (const auto host = lint::parseHostAndPort(target.value).host; std::ranges::contains(host, '.') &&
                    !lint::isLoopback(host) && !host.contains(".svc") &&
                    std::ranges::contains(finding.subjects, target.value))
                    return true;
    }
    return false;
}

/// Returns the errors in the export of a kind that `halab check` does not find in the input.
std::vector<std::string> findNewErrors(const deploy::Deployment& input, const deploy::DeploymentInput& readBack,
    const std::vector<lint::CheckFinding>& findings)
{
    std::vector<std::string> out;
    out.reserve(readBack.errors.size());
    for (const Error& error : readBack.errors)
        out.push_back(error.toString());
    std::optional<std::vector<lint::CheckFinding>> before;
    for (const lint::CheckFinding& finding : findings) {
        if (finding.severity != lint::Severity::Error || namesExternalAlertmanager(finding, input))
            continue;
        if (!before) {
            deploy::DeploymentInput source;
            source.deployment = input;
            before = lint::checkDeployment(source);
        }
        if (!std::ranges::contains(*before, finding.rule, &lint::CheckFinding::rule))
            appendUnique(out, finding.location.file + ": " + finding.message);
    }
    return out;
}

std::vector<std::string> listLoadErrors(
    const deploy::DeploymentInput& readBack, const std::vector<lint::CheckFinding>& findings)
{
    std::vector<std::string> out;
    std::ranges::transform(readBack.errors, std::back_inserter(out), &Error::toString);
    for (const lint::CheckFinding& finding : findings)
        if (finding.severity == lint::Severity::Error &&
            (finding.rule == lint::fileRejected.id || finding.rule == lint::configKeyRejected.id))
            appendUnique(
                out, finding.location.file + ":" + std::to_string(finding.location.line) + ": " + finding.message);
    return out;
}

Status verifyOptionsFitTarget(const ExportTarget& target, const ExportOptions& options)
{
    const std::string subject = "the target " + std::string(target.name);
    if (!target.needsMachineAddresses && !options.machineAddresses.empty())
        return fail(ErrorKind::InvalidInput, subject + " does not need machine addresses; leave them out");
    if (!target.hasNamespace && !options.nameSpace.empty())
        return fail(ErrorKind::InvalidInput, subject + " has no namespace; leave it out");
    if (target.defaultName.empty() && !options.name.empty())
        return fail(ErrorKind::InvalidInput, subject + " takes no name; leave it out");
    const bool isForDebian = platformTraitsOf(target).isForDebian;
    if (isForDebian && (options.releases.prometheus || options.releases.alertmanager))
        return fail(ErrorKind::InvalidInput, subject + " runs the releases of its packages; choose Debian 12 or 13");
    if (!isForDebian && (options.releases.needsDebian13 || options.needsDebian12))
        return fail(ErrorKind::InvalidInput, subject + " does not use the packages of Debian; leave their release out");
    return {};
}

/// Returns the messages of the errors and warnings in `design` whose rule finds nothing in the export.
std::vector<std::string> findCorrectedFaults(
    const deploy::Deployment& design, const std::vector<lint::CheckFinding>& exportFindings)
{
    deploy::DeploymentInput source;
    source.deployment = design;
    std::vector<std::string> out;
    for (const lint::CheckFinding& finding : lint::checkDeployment(source))
        if (finding.severity != lint::Severity::Hint &&
            !std::ranges::contains(exportFindings, finding.rule, &lint::CheckFinding::rule))
            appendUnique(out, finding.message);
    return out;
}

/// Returns an error if a known secret appears outside the folder for secrets.
Status verifyNoSecrets(const ExportResult& exported, const ExportPlan& plan)
{
    const auto secrets = plan.redactor.secrets();
    for (const ExportedFile& file : exported.files)
        if (!file.isSecret())
            HALAB_TRY(secrets.verifyAbsent(file.generatedText.value_or(deploy::textOf(file.lines)), file.path));
    return secrets.verifyAbsent(formatProjectSettings(exported.settings), projectSettingsName);
}

/// Returns true if the export has no alert but the heartbeat that a receiver with an integration could get.
bool notifiesNobody(const ExportPlan& plan, const deploy::Deployment& exported, const AlertingSetup& setup)
{
    if (plan.alertmanager.empty())
        return std::ranges::all_of(exported.servers, [](const deploy::DeployedServer& server) {
            return !server.prometheus || server.prometheus->alertmanagers.empty();
        });
    auto examples = setup.exampleLabelsOfRoutes();
    std::erase_if(examples,
        [&](const model::Labels& labels) { return labels.get(model::alertNameLabel) == plan.heartbeatAlert; });
    for (const deploy::DeployedServer* server : exported.serversOfKind(deploy::ServerKind::Alertmanager))
        for (const model::Labels& labels : examples) {
            const auto& routing = server->alertmanager;
            const auto routes = routing ? routing->matchingRoutes({labels.begin(), labels.end()})
                                        : std::vector<const deploy::DeployedRoute*>();
            const auto notifies = [&](const deploy::DeployedRoute* route) {
                const deploy::DeployedReceiver* receiver = routing->receiver(route->receiver.value);
                return receiver == nullptr || !receiver->integrations.empty();
            };
            if (routes.empty() || std::ranges::any_of(routes, notifies))
                return false;
        }
    return !examples.empty();
}

/// Takes back the promise of a resolved notification if the receivers of the alert do not ask for one.
void dropResolvedPromiseIfUnsent(const ExportPlan& plan, const AlertingSetup& exported, Runbook& runbook)
{
    const auto& rules = exported.rulesNamed(plan.prometheusDownAlert);
    const auto step =
        std::ranges::find(runbook.verification, RunbookStep::Purpose::PrometheusReturns, &RunbookStep::purpose);
    if (rules.empty() || step == runbook.verification.end())
        return;
    auto receivers = exported.deliver(rules.front(), predictSeriesLabels(rules.front().text)).receivers;
    std::erase_if(receivers, [](const auto& entry) { return entry.second.integrations.empty(); });
    if (receivers.empty() ||
        std::ranges::any_of(receivers, [](const auto& entry) { return entry.second.sendsResolved; }))
        return;
    step->purpose = RunbookStep::Purpose::Other;
    step->description = "Start it again. No notification says so, unless you give the receiver " +
        markdownCode(receivers.begin()->first) + " `send_resolved: true`.";
}

void reportOmittedServices(const deploy::Deployment& input, const ExportPlan& plan, ExportResult& out)
{
    for (const deploy::DeployedServer* service : input.serversOfKind(deploy::ServerKind::Other))
        if (!plan.hasLabNodes && (service->name != plan.labReceiverHost || !usesLabReceiver(plan)))
            appendUnique(out.omittedServices, service->baseName());
    if (!out.omittedServices.empty())
        out.omissionNotes.push_back(joined(out.omittedServices, ", ", markdownCode) +
            ": the export has only Prometheus servers and Alertmanagers. Keep your own files for the other services, "
            "and give them the servers' new addresses.");
}

void reportOmittedSamples(const SampleTargets& samples, ExportResult& out)
{
    if (samples.addresses.empty()) {
        out.unusedOptions.push_back(
            {UnusedOption::Option::NoSampleJobs, I18n::tr("No job scrapes a target that exists only in the lab.")});
        return;
    }
    out.omissionNotes.push_back(
        "The targets that exist only in the lab, as you asked: " + joined(samples.addresses, ", ", markdownCode) + "." +
        (samples.wholeJobs.empty() ? ""
                                   : " These jobs had no others, and are left out too: " +
                    joined(samples.wholeJobs, ", ", markdownCode) + "."));
}

/// Gives the plan the merged alertmanager.yml, from which the route tests and the test alerts are derived.
void adoptEditedRoutes(const ExportResult& exported, ExportPlan& plan)
{
    for (ConfigFiles& planned : plan.alertmanager.files)
        for (const ExportedFile& file : exported.files)
            if (file.generatedText && *file.generatedText == deploy::textOf(planned.back().lines))
                planned.back().lines = file.lines;
}

/// Returns the texts of the servers' files.
std::vector<std::string> plannedTexts(const ExportPlan& plan)
{
    std::vector<std::string> out;
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (const ConfigFiles& files : group->files)
            for (const ExportedFile& file : files)
                out.push_back(deploy::textOf(file.lines));
    return out;
}

std::vector<UnusedOption> findUnusedOptions(const deploy::Deployment& source, const ExportPlan& plan)
{
    using Option = UnusedOption::Option;
    ExportOptions options = *plan.options;
    const std::string withoutAlertmanager = I18n::tr("The export has no Alertmanager.");
    std::vector<UnusedOption> out;
    if (options.notificationUrl != options.earlier.notificationUrl && !plan.usesNotificationUrl)
        out.push_back({Option::NotificationUrl,
            plan.alertmanager.empty()
                ? withoutAlertmanager
                : I18n::tr("It replaces only the lab's webhook. Your own receivers stay as they are.")});
    if (options.heartbeatUrl != options.earlier.heartbeatUrl && !plan.usesHeartbeatUrl)
        out.push_back({Option::HeartbeatUrl,
            plan.alertmanager.empty()     ? withoutAlertmanager
                : plan.prometheus.empty() ? I18n::tr("The export has no Prometheus that could send a heartbeat.")
                                          : I18n::tr("Your heartbeat has a route already, which stays as it is.")});
    if (std::exchange(options.keepLabTimings, false) && !options.earlier.keepLabTimings)
        if (const auto other = makeExportPlan(source, plan.platform, options, plan.redactor);
            other && plannedTexts(*other) == plannedTexts(plan))
            out.push_back(
                {Option::KeepLabTimings, I18n::tr("The intervals in the files suit production, so they stay anyway.")});
    return out;
}

} // namespace

std::span<const ExportTarget> exportTargets()
{
    static constexpr std::array<ExportTarget, 7> table{{
        {"docker", I18n::trNoop("docker run commands"), false, writeDocker, "prometheus"},
        {"compose", I18n::trNoop("one machine"), false, writeCompose, "ha"},
        {"compose-two-machines", I18n::trNoop("2 or more machines"), true, writeComposeTwoMachines, "ha"},
        {"debian", I18n::trNoop("packages and systemd"), true, writeDebian},
        {"kubernetes", I18n::trNoop("plain manifests"), false, writeKubernetes, "ha", true},
        {"operator", "prometheus-operator", false, writeOperator, "ha", true},
        {"helm", "kube-prometheus-stack", false, writeHelm, "monitoring", true},
    }};
    return table;
}

const ExportTarget* findExportTarget(std::string_view name)
{
    const auto found = std::ranges::find(exportTargets(), name, &ExportTarget::name);
    return found == exportTargets().end() ? nullptr : &*found;
}

deploy::DeploymentInput readExportBack(const ExportResult& exported)
{
    std::map<std::string, std::string> texts = exported.ownFiles;
    for (const ExportedFile& file : exported.files)
        if (!file.isSecret())
            texts[file.path] = deploy::textOf(file.lines);
    return deploy::readDeployment(std::move(texts));
}

Result<ExportResult> exportDeployment(
    const deploy::Deployment& deployment, const ExportTarget& target, const ExportOptions& options)
{
    HALAB_TRY(verifyOptionsFitTarget(target, options));
    auto resolved = withoutOperator(deployment);
    HALAB_TRY(resolved);
    deploy::Deployment& source = *resolved;
    const SampleTargets omittedSamples = options.keepsSampleJobs ? SampleTargets() : findSampleTargets(source);
    if (!omittedSamples.addresses.empty())
        HALAB_TRY(removeSampleTargets(source, omittedSamples));
    auto redactor = deploy::makeRedactor(source,
        {.scope = redact::RedactionScope::Recognized,
            .comments = redact::CommentHandling::Redact,
            .placeholder = std::string(secretPlaceholder)});
    redactFlags(source, redactor);
    auto plan = makeExportPlan(source, platformTraitsOf(target, options), options, std::move(redactor));
    HALAB_TRY(plan);
    ExportResult out;
    out.omissionNotes = plan->omissionNotes;
    out.changeNotes = plan->changeNotes;
    out.serverCount = plan->prometheus.size() + plan->alertmanager.size();
    reportOmittedServices(source, *plan, out);
    target.write(*plan, out);
    reportPlacementChanges(target, *plan, out);
    completeRunbook(target, *plan, out.runbook);
    out.settings = makeProjectSettings(target, *plan, findSampleTargets(source));
    if (!plan->addedRules.empty())
        out.addedRules = plan->addedRules.front().text;
    if (options.mergeEdits)
        HALAB_TRY(options.mergeEdits(out));
    adoptEditedRoutes(out, *plan);
    out.missingValues = findMissingValues(*plan, out.files);
    const auto existing = std::ranges::stable_partition(out.missingValues,
        [&](const MissingValue& value) { return !options.existingSecretFiles.contains(value.name); });
    out.existingSecrets.assign(existing.begin(), existing.end());
    out.missingValues.erase(existing.begin(), existing.end());
    findKeptSecrets(*plan, out);
    addUnreachableAddresses(*plan, out.missingValues, out.trialPlan);
    out.unusedOptions = findUnusedOptions(source, *plan);
    if (!options.keepsSampleJobs && (options.earlier.keepsSampleJobs || !omittedSamples.addresses.empty()))
        reportOmittedSamples(omittedSamples, out);
    for (const GivenSecret& secret : plan->givenSecrets)
        if (!isSecretFilePath(secret.url))
            out.files.push_back({.path = secret.path, .lines = deploy::linesOf(secret.url)});
    addGeneratedFile(out, ".gitignore", "# Keeps passwords and keys out of git.\nsecrets/\n");
    addGeneratedFile(
        out, ".gitattributes", "# The scripts need LF line endings, also in a clone.\n* text=auto eol=lf\n");
    const deploy::DeploymentInput readBack = readExportBack(out);
    out.releaseCaveats = listReleaseCaveats(*plan, readBack.deployment);
    out.findings = lint::checkDeployment(readBack);
    // The README already lists the lab's webhook as a value to fill in, so this finding would repeat it.
    std::erase_if(
        out.findings, [](const lint::CheckFinding& finding) { return finding.rule == lint::leftoverLabReceiver.id; });
    std::ranges::move(findNewErrors(deployment, readBack, out.findings), std::back_inserter(out.newErrors));
    out.loadErrors = listLoadErrors(readBack, out.findings);
    const auto exported = withoutOperator(readBack.deployment);
    HALAB_TRY(exported);
    reportChanges(source, *exported, *plan, out);
    const AlertingSetup before(source, plan->heartbeatAlert);
    const AlertingSetup after(*exported, plan->heartbeatAlert, plan->prometheus.release);
    const AlertRouting routing = evaluateRouting(after, TargetDetail::EachTarget);
    out.alertVerdicts = judgeAlerts(before, after, routing, *plan,
        findSeriesSources(source, *exported, *plan, out.missingValues, omittedSamples),
        findWaitingReceivers(*plan, out));
    out.alertVerdicts.losesChartAlerts = !plan->platform.isForChart() && hasChartAlerts(source);
    std::ranges::move(findRulesRefusedByPromtool(*plan, after), std::back_inserter(out.newErrors));
    out.notifiesNobody = notifiesNobody(*plan, *exported, after);
    dropResolvedPromiseIfUnsent(*plan, after, out.runbook);
    if (deployment.hasRealIntervals)
        out.correctedFaults = findCorrectedFaults(deployment, out.findings);
    const auto exampleAlerts = listExampleAlerts(after, routing);
    addReceiverVerification(*plan, exampleAlerts, out.runbook);
    addShippedTests(*plan, exampleAlerts, out);
    writeExportDocuments(out);
    HALAB_TRY(verifyNoSecrets(out, *plan));
    return out;
}

} // namespace halab::exports
