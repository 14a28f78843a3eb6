#include "verdict/baseline_findings.h"

#include "base/append_unique.h"
#include "base/i18n.h"
#include "base/regex.h"
#include "base/text.h"
#include "base/url.h"
#include "convert/translation/rejected_settings.h"
#include "drill/summary.h"
#include "drill/texts.h"
#include "lint/rule_table.h"
#include "lint/rules/sending.h"
#include "lint/server_facts.h"
#include "verdict/repairs.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

namespace halab::verdict {

namespace {

using drill::DeliveryOutcome, drill::DeliveryRow;

class BaselineReviewer {
public:
    BaselineReviewer(const DrillInput& input, const std::vector<lint::CheckFinding>& checkFindings)
        : m_context(input, checkFindings, m_noScenario, m_noFinding, m_noTrace)
    {
    }

    void reviewOutcome(const DeliveryRow& row, DeliveryOutcome& outcome);
    /// Adds one loss for all findings of the lint rule, if it has any.
    void addCheckLoss(std::string_view rule, const std::string& headline,
        drill::DrillPromise promise = drill::DrillPromise::Notified);
    /// Adds one loss for the gaps of removeRejectedSettings() with this key, if there are any.
    void addRejectionLoss(const std::string& gapKey, const std::string& advice);

    std::vector<BaselineLoss> losses;

private:
    void reviewEmptyReceiver(const DeliveryRow& row, const DeliveryOutcome& outcome);
    void reviewSendFailure(const DeliveryRow& row, DeliveryOutcome& outcome);
    bool isOnLocalhost(const std::string& receiverName) const;
    /// Returns true if the notification went to one of the user's servers, and not to a mock.
    bool wasAnsweredByServer(const DeliveryOutcome& outcome) const;
    /// Adds a loss, or adds `alerts` to the known loss with this cause and receiver.
    void addLoss(RootCause cause, const std::string& headline, const std::vector<std::string>& alerts = {},
        const std::string& receiver = {}, drill::DrillPromise promise = drill::DrillPromise::Notified);

    drill::Scenario m_noScenario;
    drill::DrillFinding m_noFinding;
    TraceQuery m_noTrace;
    FindingContext m_context;
};

void BaselineReviewer::addLoss(RootCause cause, const std::string& headline, const std::vector<std::string>& alerts,
    const std::string& receiver, drill::DrillPromise promise)
{
    const std::string id =
        std::string(keywordOf(promise)) + ":nothing:" + cause.keyword + (receiver.empty() ? "" : ":" + receiver);
    cause.repair.reset(); // An untested repair is not offered.
    auto loss = std::ranges::find(losses, id, [](const BaselineLoss& known) { return known.finding.id; });
    if (loss == losses.end())
        loss = losses.insert(loss,
            {.finding = {.id = id, .promise = promise, .receiver = receiver, .rows = {0}}, .cause = std::move(cause)});
    for (const std::string& alert : alerts)
        appendUnique(loss->finding.alerts, alert);
    if (!receiver.empty())
        loss->finding.receivers = {receiver};
    loss->finding.headline = formatText(headline, {drill::formatShortList(loss->finding.alerts), receiver});
}

void BaselineReviewer::addCheckLoss(std::string_view rule, const std::string& headline, drill::DrillPromise promise)
{
    RootCause cause{.keyword = std::string(rule), .explanation = {}};
    std::vector<std::string> messages;
    const bool loadsAlerts = std::ranges::any_of(m_context.input.source.deployment.servers,
        [](const deploy::DeployedServer& server) { return server.prometheus && !server.prometheus->alerts.empty(); });
    for (const lint::CheckFinding& finding : m_context.checkFindings) {
        if (const auto& isAccepted = m_context.input.isAcceptedInCheck; isAccepted && isAccepted(finding))
            continue;
        // Beside other rules, a pattern that matches no file is often meant for later.
        if (finding.rule != rule || finding.severity == lint::Severity::Hint ||
            (rule == lint::ruleFileMissing.id && finding.severity != lint::Severity::Error && loadsAlerts))
            continue;
        if (messages.empty())
            cause.explanation = {finding.message, finding.subjects};
        appendUnique(messages, finding.message);
        addLocation(m_context, cause, finding.location);
        cause.advice = finding.fix;
    }
    if (messages.empty())
        return;
    if (messages.size() > 1)
        cause.explanation.append(I18n::tr("halab check lists %n more case.|halab check lists %n more cases.", nullptr,
            static_cast<int>(messages.size() - 1)));
    addLoss(std::move(cause), headline, {}, {}, promise);
}

void BaselineReviewer::addRejectionLoss(const std::string& gapKey, const std::string& advice)
{
    RootCause cause{.keyword = gapKey, .explanation = {}, .advice = advice};
    for (const deploy::Gap& gap : m_context.input.source.deployment.gaps) {
        if (gap.key != gapKey)
            continue;
        if (cause.explanation.text.empty())
            cause.explanation = gap.text;
        addLocation(m_context, cause, gap.location);
    }
    if (!cause.explanation.text.empty())
        addLoss(std::move(cause), I18n::tr("A server does not start. The other results assume that it does."));
}

void BaselineReviewer::reviewSendFailure(const DeliveryRow& row, DeliveryOutcome& outcome)
{
    static const Regex templateError = *Regex::compile(
        R"((template|function) "[^"]*" not defined|no such template "[^"]*"|can't evaluate field \w+|unclosed action|unterminated quoted string|unexpected (EOF|\S+ in \w+))");
    std::string error;
    const bool isTemplateError =
        outcome.detail.contains("template:") && templateError.expandFirst(outcome.detail, "${0}", error);
    const bool mayBeUnread =
        error.contains("template \"") && !lint::wereAllTemplatesRead(m_context.server(outcome.sender));
    // Other errors may be due to a mock, or to the test alert's lack of annotations.
    if ((!isTemplateError || mayBeUnread) && !m_context.input.lab && !wasAnsweredByServer(outcome)) {
        outcome.state = DeliveryOutcome::State::NotJudged;
        return;
    }
    if (isTemplateError)
        outcome.detail = error;
    RootCause cause{.keyword = "cannot-send",
        .explanation = lint::formatMessage(I18n::tr("%1 cannot notify the receiver %2: %3."),
            lint::asSubject(outcome.sender), outcome.receiver, outcome.detail),
        .advice = isTemplateError ? I18n::tr("Correct the template. halab test notifications shows its result.")
                                  : I18n::tr("Correct the address of the receiver."),
        .isInConfiguration = true};
    for (const deploy::SourceValue& name : lint::findUndefinedTemplates(m_context.server(outcome.sender)))
        if (error.contains('"' + name.value + '"'))
            addLocation(m_context, cause, name.location);
    if (const auto* integration = m_context.integration(outcome.sender, outcome.receiver, outcome.integration))
        addLocation(m_context, cause, integration->location);
    if (!cause.locations.empty()) {
        const SourceLocation& location = cause.locations.front().location;
        outcome.detail += " (" + std::string(fileNameOf(location.file)) + ":" + std::to_string(location.line) + ")";
    }
    addLoss(std::move(cause), I18n::tr("The receiver %2 never gets %1."), row.rules, outcome.receiver);
}

void BaselineReviewer::reviewEmptyReceiver(const DeliveryRow& row, const DeliveryOutcome& outcome)
{
    const auto& setup = m_context.server(outcome.sender).alertmanager;
    const deploy::DeployedReceiver* receiver = setup ? setup->receiver(outcome.receiver) : nullptr;
    // With the labels of its real series, the alert may take another route than the default one.
    if (receiver == nullptr || outcome.receiver == setup->route.receiver.value)
        return addCheckLoss(
            lint::nobodyIsNotified.id, I18n::tr("Urgent alerts end at a receiver without an integration."));
    RootCause cause{.keyword = "routed-to-nobody",
        .explanation = lint::formatMessage(
            I18n::tr("The receiver %1 has no integrations, so nobody is notified of these alerts."), outcome.receiver),
        .advice = I18n::tr("Add an integration. If the receiver is meant to discard alerts, call it null."),
        .isInConfiguration = true};
    addLocation(m_context, cause, receiver->name.location);
    addLoss(std::move(cause), I18n::tr("The receiver %2 never gets %1."), row.rules, outcome.receiver);
}

bool BaselineReviewer::wasAnsweredByServer(const DeliveryOutcome& outcome) const
{
    const auto* integration = m_context.integration(outcome.sender, outcome.receiver, outcome.integration);
    const auto url = parseUrl(integration != nullptr ? integration->url.value : std::string());
    return integration != nullptr && url &&
        lint::findServerAt(m_context.view, m_context.server(outcome.sender), url->host, url->portOrDefault()) !=
        nullptr;
}

bool BaselineReviewer::isOnLocalhost(const std::string& receiverName) const
{
    return std::ranges::any_of(m_context.checkFindings, [&](const lint::CheckFinding& finding) {
        if (finding.rule != lint::receiverOnLocalhost.id)
            return false;
        const auto* receiver =
            m_context.view.deployment().server(finding.servers.front())->alertmanager->receiver(receiverName);
        return receiver != nullptr &&
            std::ranges::any_of(receiver->integrations, [&](const deploy::DeployedIntegration& integration) {
                return integration.url.location == finding.location;
            });
    });
}

void BaselineReviewer::reviewOutcome(const DeliveryRow& row, DeliveryOutcome& outcome)
{
    using enum DeliveryOutcome::State;
    const auto& nodes = m_context.input.cluster.nodes;
    const auto sender = std::ranges::find(nodes, outcome.sender, &lab::NodeSpec::name);
    if (m_context.input.ownDeployment && sender != nodes.end() && sender->isInvented &&
        !m_context.input.serverNameByNode.contains(sender->name)) {
        outcome = {NotJudged, {}, I18n::tr("its Alertmanager was not read")};
    } else if (outcome.state == SendFails) {
        reviewSendFailure(row, outcome);
    } else if (outcome.state == Arrives && isOnLocalhost(outcome.receiver)) {
        outcome = {SendFails, outcome.receiver, I18n::tr("localhost is Alertmanager's own container")};
    } else if (outcome.state == Inhibited &&
        !std::ranges::contains(m_context.checkFindings, lint::alwaysInhibited.id, &lint::CheckFinding::rule)) {
        outcome = {NotJudged, outcome.receiver, I18n::tr("an alert that always fires may inhibit it")};
    } else if (outcome.state == Discarded && lint::isPagingSeverity(row.title) &&
        !lint::isDiscardReceiverName(outcome.receiver)) {
        reviewEmptyReceiver(row, outcome);
    } else if (outcome.state == NotReceived) {
        RootCause cause{.keyword = "alerts-not-taken",
            .explanation = I18n::tr("The alert fired, and no Alertmanager received it.")};
        if (const auto* finding = addCheckFinding(m_context, cause,
                {lint::alertsNotAccepted.id, lint::alertmanagerUnknown.id, lint::gossipPortAsTarget.id,
                    lint::pathPrefixMissing.id}))
            cause.explanation = {finding->message, finding->subjects};
        addLoss(std::move(cause), I18n::tr("No Alertmanager receives %1."), row.rules);
    }
}

bool hasAnyIntegration(const deploy::DeployedServer& server)
{
    return server.alertmanager && deploy::hasIntegrations(*server.alertmanager);
}

/// Moves the rules that cannot fire into rows of their own. The survey has fired copies of them.
void separateDeadRules(const deploy::Deployment& deployment, const std::vector<lint::CheckFinding>& checkFindings,
    std::vector<DeliveryRow>& rows)
{
    std::set<SourceLocation> locations;
    for (const lint::CheckFinding& finding : checkFindings)
        if (finding.rule == lint::seriesNotScraped.id || finding.rule == lint::alertNeverFires.id)
            locations.insert(finding.location);
    const auto lacksConfiguration = [&](const deploy::DeployedServer& server) {
        return std::ranges::any_of(checkFindings, [&](const lint::CheckFinding& finding) {
            return finding.rule == lint::operatorWritesNoConfig.id && finding.location == server.location;
        });
    };
    std::set<std::string> dead, live;
    for (const deploy::DeployedServer& server : deployment.servers)
        for (std::size_t i = 0; server.prometheus && i < server.prometheus->alerts.size(); ++i) {
            const deploy::AlertRule& rule = server.prometheus->alerts[i];
            const bool isDead = locations.contains(rule.expression.location) || locations.contains(rule.forLocation) ||
                lacksConfiguration(server);
            (isDead ? dead : live).insert(rule.name.value);
        }
    const auto isDead = [&](const std::string& name) { return dead.contains(name) && !live.contains(name); };
    std::vector<DeliveryRow> separated;
    for (DeliveryRow& row : rows) {
        std::vector<std::string> names;
        std::ranges::copy_if(row.rules, std::back_inserter(names), isDead);
        std::erase_if(row.rules, isDead);
        separated.push_back({row.title, names,
            {{DeliveryOutcome::State::CannotFire, {},
                formatText(I18n::tr("%1 cannot fire"), {drill::formatShortList(names)})}}});
    }
    rows.insert(rows.begin(), separated.begin(), separated.end());
    std::erase_if(rows, [](const DeliveryRow& row) { return row.rules.empty(); });
}

} // namespace

BaselineReview reviewBaseline(const DrillInput& input, const std::vector<lint::CheckFinding>& checkFindings,
    std::vector<drill::DeliveryRow> deliveries)
{
    separateDeadRules(input.source.deployment, checkFindings, deliveries);
    BaselineReviewer reviewer(input, checkFindings);
    reviewer.addRejectionLoss(
        convert::rejectedKeyGap, I18n::tr("Correct or remove the key. halab check lists all such keys."));
    reviewer.addRejectionLoss(convert::rejectedRuleGap,
        I18n::tr("Correct the file. promtool check config and amtool check-config report the same."));
    for (DeliveryRow& row : deliveries)
        for (DeliveryOutcome& outcome : row.outcomes)
            reviewer.reviewOutcome(row, outcome);
    if (std::ranges::none_of(input.source.deployment.servers, hasAnyIntegration))
        reviewer.addCheckLoss(lint::nobodyIsNotified.id, I18n::tr("No receiver has an integration yet."));
    for (const bool preventsStart : {true, false})
        for (const lint::LintRule& rule : lint::rules())
            if (rule.lossHeadline != nullptr && rule.preventsStart == preventsStart)
                reviewer.addCheckLoss(rule.id, I18n::tr(rule.lossHeadline));
    // One mock answers for all addresses of a service, so a run cannot tell which integrations reach the same
    // people.
    reviewer.addCheckLoss(lint::repeatedIntegration.id, I18n::tr("A receiver gets each notification several times."),
        drill::DrillPromise::Once);
    return {.deliveries = std::move(deliveries), .losses = std::move(reviewer.losses)};
}

void addBaselineLosses(
    const std::vector<BaselineLoss>& losses, const drill::Scenario& scenario, DeploymentDrillResult& result)
{
    auto& report = result.report;
    const bool hasUnjudged = std::ranges::any_of(report.deliveries, [](const DeliveryRow& row) {
        return std::ranges::contains(row.outcomes, DeliveryOutcome::State::NotJudged, &DeliveryOutcome::state);
    });
    if (report.notifiesNobody && hasUnjudged && losses.empty()) {
        report.doubts.push_back(
            {.text = I18n::tr(
                 "No test alert arrived, which may be due to the simulation. Try halab test notifications."),
                .promises = {drill::promises.begin(), drill::promises.end()}});
        report.rows.front().cells.front() = {.verdict = drill::DrillCell::Verdict::NotEvaluated};
        report.findings.clear();
        result.causes.clear();
        drill::summarizeReport(report);
    }
    if (report.notifiesNobody) { // One finding says it all, except that a server would not even start.
        for (const BaselineLoss& loss : losses)
            if (const auto* rule = lint::findRule(loss.cause.keyword); rule != nullptr && rule->preventsStart)
                report.caveats.push_back(loss.cause.explanation.text);
        return;
    }
    if (hasUnjudged)
        report.caveats.push_back(I18n::tr("The results leave out the deliveries that are marked “not judged”."));
    for (RootCause& cause : result.causes)
        for (std::size_t& index : cause.findingIndices)
            index += losses.size();
    for (auto& row : report.rows)
        for (auto& cell : row.cells)
            if (cell.findingIndex)
                *cell.findingIndex += losses.size();
    for (std::size_t i = 0; i < losses.size(); ++i) {
        const auto offset = static_cast<std::ptrdiff_t>(i);
        result.causes.insert(result.causes.begin() + offset, losses[i].cause)->findingIndices = {i};
        auto& finding = *report.findings.insert(report.findings.begin() + offset, losses[i].finding);
        finding.run = report.rows.front().firstRun;
        finding.story = {{.text = finding.headline, .isViolation = true}};
        const auto alert = std::ranges::find_if(
            scenario.alerts, [&](const auto& test) { return std::ranges::contains(finding.alerts, test.name); });
        if (alert != scenario.alerts.end())
            finding.alertIndex = static_cast<std::size_t>(alert - scenario.alerts.begin());
    }
    for (std::size_t i = losses.size(); i-- > 0;) { // a cell points to the first finding of its promise
        const drill::DrillPromise promise = losses[i].finding.promise;
        report.rows.front().cells.at(indexOf(promise)) = {.verdict = drill::DrillCell::Verdict::Broken,
            .text = promise == drill::DrillPromise::Notified ? I18n::tr("lost", "an alert") : std::string(),
            .findingIndex = i};
    }
    drill::summarizeReport(report);
}

} // namespace halab::verdict
