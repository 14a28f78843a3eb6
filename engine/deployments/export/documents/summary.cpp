#include "export/documents/summary.h"

#include "base/append_unique.h"
#include "base/human_duration.h"
#include "base/i18n.h"
#include "base/text.h"
#include "export/plan.h"

#include <algorithm>
#include <utility>

namespace halab::exports {

namespace {

using Tone = ExportSummaryLine::Tone;

constexpr std::size_t summaryDetailsMax = 3;

int asCount(std::size_t count) { return static_cast<int>(count); }

std::vector<std::string> firstFew(std::vector<std::string> items)
{
    if (items.size() > summaryDetailsMax) {
        const std::size_t rest = items.size() - summaryDetailsMax;
        items.resize(summaryDetailsMax);
        items.push_back(
            I18n::tr("REPORT.md has %n more reason.|REPORT.md has %n more reasons.", nullptr, asCount(rest)));
    }
    return items;
}

std::string joinFirstNames(std::vector<std::string> names, std::size_t namesMax)
{
    if (names.size() > namesMax) {
        names.resize(namesMax);
        names.emplace_back("…");
    }
    return joined(names);
}

ExportSummaryLine summarizeAlerts(const AlertVerdicts& verdicts)
{
    if (!verdicts.hasLosses()) {
        const auto untried = std::ranges::count(verdicts.alerts, false, &AlertVerdict::isExpressionTried);
        std::string text = I18n::tr("The export keeps your %n alert.|The export keeps all of your %n alerts.", nullptr,
            asCount(verdicts.alerts.size()));
        if (const std::size_t waiting = verdicts.count(AlertFate::Waiting); waiting > 0)
            text += " " +
                I18n::tr(
                    "%n alert works only after you fill in a value.|%n alerts work only after you fill in a value.",
                    nullptr, asCount(waiting));
        if (untried > 0)
            text += " " +
                I18n::tr("For %n alert, only the route was tried.|For %n alerts, only the route was tried.", nullptr,
                    static_cast<int>(untried));
        if (const std::size_t rerouted = verdicts.count(AlertFate::Rerouted); rerouted > 0)
            return {Tone::Warning,
                text + " " +
                    I18n::tr("%n alert also reaches another receiver.|%n alerts also reach another receiver.", nullptr,
                        asCount(rerouted))};
        return {verdicts.count(AlertFate::Waiting) > 0 ? Tone::Plain : Tone::Good, std::move(text)};
    }
    std::vector<std::string> reasons;
    for (const AlertFate fate : {AlertFate::Lost, AlertFate::MaybeLost})
        for (const AlertVerdict& verdict : verdicts.alerts)
            if (verdict.fate == fate)
                appendUnique(reasons, verdict.reason);
    return {Tone::Error, describeLostAlerts(verdicts), firstFew(std::move(reasons))};
}

ExportSummaryLine summarizeMissingValues(const ExportResult& exported)
{
    std::vector<std::string> names;
    for (const MissingValue& value : exported.missingValues)
        appendUnique(names, value.name.contains(secretPlaceholder) ? std::string(secretPlaceholder) : value.name);
    const TrialPlan& plan = exported.trialPlan;
    const bool hasMocks = (!plan.unreachableReceivers.empty() || !plan.unfilledAddresses.empty()) && exported.verdict &&
        !exported.verdict->rows.empty();
    return {Tone::Warning,
        formatText(I18n::tr("%n value is to be filled in: %1|%n values are to be filled in: %1", nullptr,
                       asCount(exported.missingValues.size())),
            {joinFirstNames(names, 4)}),
        hasMocks ? std::vector{I18n::tr("The drill used mocks, so the real addresses were not tried.")}
                 : std::vector<std::string>(),
        true};
}

} // namespace

std::string describeLostAlerts(const AlertVerdicts& verdicts)
{
    constexpr char chartAlertCount[] = "155"; // kube-prometheus-stack 88.5.3, rendered with its default values
    const std::size_t lost = verdicts.count(AlertFate::Lost), doubtful = verdicts.count(AlertFate::MaybeLost);
    const std::string total = std::to_string(verdicts.alerts.size());
    std::vector<std::string> sentences;
    if (verdicts.losesChartAlerts)
        sentences.push_back(
            formatText(I18n::tr("The chart's own alerts are lost: about %1 with its defaults."), {chartAlertCount}));
    if (lost > 0)
        sentences.push_back(formatText(
            I18n::tr("%n of %1 alerts is lost.|%n of %1 alerts are lost.", nullptr, asCount(lost)), {total}));
    if (doubtful > 0)
        sentences.push_back(formatText(I18n::tr("%1 of %2 alerts may be lost."), {std::to_string(doubtful), total}));
    return joined(sentences, " ");
}

std::vector<ExportSummaryLine> summarizeExport(const ExportResult& exported)
{
    std::vector<ExportSummaryLine> out;
    const AlertVerdicts& verdicts = exported.alertVerdicts;
    if (verdicts.hasLosses() || (!verdicts.alerts.empty() && exported.newErrors.empty()))
        out.push_back(summarizeAlerts(verdicts));
    if (!exported.newErrors.empty())
        out.push_back(
            {Tone::Error, I18n::tr("Do not apply these files. They have errors that the input does not have."),
                firstFew(exported.newErrors)});
    std::vector<std::string> errors;
    for (const lint::CheckFinding& finding : exported.findings)
        if (finding.severity == lint::Severity::Error && exported.newErrors.empty())
            appendUnique(errors, finding.message);
    if (!errors.empty())
        out.push_back({Tone::Error, I18n::tr("The check finds errors in these files."), firstFew(std::move(errors))});
    if (exported.notifiesNobody)
        out.push_back({Tone::Error, I18n::tr("These servers can notify nobody.")});
    for (const std::string& caveat : exported.releaseCaveats)
        out.push_back({Tone::Warning, caveat});
    if (!exported.omittedServices.empty())
        out.push_back({Tone::Warning,
            formatText(I18n::tr("The export leaves these services behind: %1"),
                {joinFirstNames(exported.omittedServices, 20)})});
    if (!exported.missingValues.empty())
        out.push_back(summarizeMissingValues(exported));
    if (!exported.suspectedSecrets.empty())
        out.push_back({Tone::Warning,
            I18n::tr("%n line looks as if it held a secret. README.md names it.|%n lines look as if they held a "
                     "secret. README.md names them.",
                nullptr, asCount(exported.suspectedSecrets.size()))});
    if (std::ranges::contains(out, Tone::Error, &ExportSummaryLine::tone)) // nothing is green beside an error
        for (ExportSummaryLine& line : out)
            line.tone = line.tone == Tone::Good ? Tone::Plain : line.tone;
    return out;
}

std::string describeNextStep(const ExportResult& exported, const std::string& readme)
{
    if (!exported.newErrors.empty())
        return formatText(I18n::tr("Next: correct the errors at the top of %1."), {readme});
    return formatText(exported.missingValues.empty()
                   ? I18n::tr("Next: install it as %1 describes.")
                   : I18n::tr("Next: fill in the values that %1 lists, and install it."),
               {readme}) +
        " " + I18n::tr("REPORT.md says what has changed.");
}

std::string describeStep(const ExportResult& exported, const RunbookStep& step)
{
    const bool stopsPrometheus = step.purpose == RunbookStep::Purpose::PrometheusStops;
    if (!exported.verdict || (!stopsPrometheus && step.purpose != RunbookStep::Purpose::AlertmanagerStops))
        return step.description;
    const drill::VerdictRow* row =
        exported.verdict->row(stopsPrometheus ? drill::FailedPart::Prometheus : drill::FailedPart::Alertmanager);
    if (row != nullptr && row->tone == drill::VerdictTone::Error)
        return step.description + " In the simulation, this FAILED. See REPORT.md.";
    if (row == nullptr || !stopsPrometheus || row->noticedAfter == Duration{})
        return step.description;
    return step.description + " In a simulation, the first notification came after " +
        formatHumanDuration(std::chrono::ceil<std::chrono::seconds>(row->noticedAfter)) + ".";
}

std::optional<drill::ClusterVerdict> verdictToShow(const ExportResult& exported)
{
    return exported.alertVerdicts.hasLosses() || !exported.newErrors.empty() ? std::nullopt : exported.verdict;
}

} // namespace halab::exports
