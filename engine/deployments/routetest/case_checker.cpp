#include "routetest/case_checker.h"

#include "alertmanager/notify/truncate.h"
#include "base/display_escape.h"
#include "base/durations.h"
#include "base/gotext.h"
#include "base/text.h"

#include <algorithm>
#include <set>

namespace halab::routetest {

namespace {

constexpr std::size_t failuresMax = 100; ///< The maximum number of failures reported for one route test case.
constexpr std::size_t reasonsMax = 60, lineCharactersMax = 500; ///< Limits on the explanation lines of one failure.

using Routes = std::vector<const Route*>;
using Notification = CaseSimulationResult::Notification;

const std::string& receiverOf(const Route* route) { return route->options().receiver; }
bool hasTimeIntervals(const Route* route)
{
    return !route->options().muteTimeIntervals.empty() || !route->options().activeTimeIntervals.empty();
}
std::string formatList(const StringList& names) { return "[" + joined(names) + "]"; }
void append(StringList& lines, const StringList& more) { lines.append_range(more); }

std::string formatNotification(const Notification& notification)
{
    return notification.receiver + "/" + notification.integration + " after " + formatDuration(notification.at) + ", " +
        notification.status + ", group " + notification.groupLabels.toString();
}

std::string formatExpectation(const ExpectedNotification& expectation)
{
    auto text = (expectation.count > 0 ? std::to_string(expectation.count) + " × " : "a ") + expectation.status +
        " notification to " + expectation.receiver +
        (expectation.integration.empty() ? "" : "/" + expectation.integration);
    const auto quoted = [](const std::string& part) { return goQuote(part); };
    text += expectation.contains.empty() ? "" : " with " + joined(expectation.contains, ", ", quoted);
    text += expectation.notContains.empty() ? "" : " without " + joined(expectation.notContains, ", ", quoted);
    text += expectation.after ? ", not before " + formatDuration(*expectation.after) : "";
    return text + (expectation.within ? ", within " + formatDuration(*expectation.within) : "");
}

class TestCaseChecker {
public:
    TestCaseChecker(const CaseSimulationContext& context, const RouteTestCase& test)
        : m_context(context)
        , m_routing(context.routing)
        , m_test(test)
        , m_suppression(m_routing, test, context.file.name)
    {
    }

    StringList run()
    {
        for (const auto& alert : m_test.alerts)
            if (alert.fires)
                m_suppression.addSourceAlert(std::make_shared<alertmanager::Alert>(makeAlert(alert, m_test)));
        for (const auto& alert : m_test.alerts) {
            const auto routes = m_routing.root().match(alert.labels);
            checkReceivers(alert, routes);
            checkSuppression(alert);
            checkMuted(alert, routes);
            checkGroupBy(alert, routes);
        }
        if (m_test.expectedGroups || m_test.expectedNotifications)
            checkSimulation();
        if (m_failureCount > failuresMax)
            m_failures.push_back(
                "    and " + std::to_string(m_failureCount - failuresMax) + " more failures of this case");
        return std::move(m_failures);
    }

private:
    /// Records a failure at `line` of the test file. If `got` is empty, `expected` is the complete message.
    void addFailure(int line, const std::string& expected, const std::string& got, StringList reasons = {})
    {
        if (++m_failureCount > failuresMax)
            return;
        if (const auto count = reasons.size(); count > reasonsMax) {
            reasons.resize(reasonsMax);
            reasons.push_back("and " + std::to_string(count - reasonsMax) + " more lines");
        }
        const auto sanitize = [](const std::string& text) {
            return escapeLineForDisplay(alertmanager::truncateInRunes(text, lineCharactersMax).text);
        };
        auto text = "    " + sanitize(formatLocationPrefix(m_context.file.name, line) + m_test.name) + "\n        " +
            (got.empty() ? sanitize(expected) : "exp: " + sanitize(expected) + "\n        got: " + sanitize(got));
        for (const auto& reason : reasons)
            text += "\n        " + sanitize(reason);
        m_failures.push_back(std::move(text));
    }

    void addFailure(const TestAlert& alert, const std::string& expected, const std::string& got, StringList reasons)
    {
        addFailure(alert.line, alert.labels.toString() + " " + expected, got, std::move(reasons));
    }

    void checkReceivers(const TestAlert& alert, const Routes& routes)
    {
        StringList got, reasons;
        std::ranges::transform(routes, std::back_inserter(got), receiverOf);
        if (alert.expectedReceivers.empty() || got == alert.expectedReceivers)
            return;
        for (const auto* route : routes)
            reasons.push_back(m_routing.describeRoute(*route));
        for (const auto& receiver : std::set(alert.expectedReceivers.begin(), alert.expectedReceivers.end()))
            if (!std::ranges::contains(got, receiver))
                append(reasons, m_routing.explainNotRoutedTo(receiver, alert.labels));
        addFailure(alert, "goes to " + formatList(alert.expectedReceivers), formatList(got), std::move(reasons));
    }

    /// Checks the alert's inhibited and silenced states against the test's expectations. If the test lists receivers
    /// for the alert, an omitted expectation means "not inhibited" or "not silenced". Otherwise an omitted expectation
    /// is not checked.
    void checkSuppression(const TestAlert& alert)
    {
        const auto shouldCheck = [&](const std::optional<bool>& expected) {
            return expected || !alert.expectedReceivers.empty();
        };
        if (shouldCheck(alert.expectedInhibited)) {
            const auto reason = m_suppression.inhibitionReason(alert.labels, m_test.start());
            if (!reason.empty() && alert.expectedInhibited != true)
                addFailure(alert, "is not inhibited", "inhibited", {reason});
            else if (reason.empty() && alert.expectedInhibited == true)
                addFailure(alert, "is inhibited", "not inhibited",
                    m_failureCount < failuresMax ? m_suppression.explainNotInhibited(alert.labels) : StringList());
        }
        if (shouldCheck(alert.expectedSilenced)) {
            const auto reason = m_suppression.silenceReason(alert.labels, m_test.start());
            if (!reason.empty() && alert.expectedSilenced != true)
                addFailure(alert, "is not silenced", "silenced", {reason});
            else if (reason.empty() && alert.expectedSilenced == true)
                addFailure(alert, "is silenced", "not silenced", {"no silence of the case matches it"});
        }
    }

    void checkMuted(const TestAlert& alert, const Routes& routes)
    {
        if (!m_test.at || (alert.expectedReceivers.empty() && !alert.expectedMuted && !alert.expectedMutedReceivers))
            return;
        StringList allReceivers, muted, reasons;
        for (const auto* route : routes) {
            allReceivers.push_back(receiverOf(route));
            if (m_routing.isMuted(*route, *m_test.at))
                muted.push_back(receiverOf(route));
            append(reasons, {m_routing.describeRoute(*route), m_routing.describeTimeIntervals(*route, *m_test.at)});
        }
        const auto expected =
            alert.expectedMutedReceivers.value_or(alert.expectedMuted == true ? allReceivers : StringList());
        const auto text = [](const StringList& names) {
            return names.empty() ? "not muted" : "muted for " + formatList(names);
        };
        if (!std::ranges::is_permutation(muted, expected))
            addFailure(alert, "is " + text(expected), text(muted), std::move(reasons));
    }

    void checkGroupBy(const TestAlert& alert, const Routes& routes)
    {
        if (alert.expectedGroupBy.empty())
            return;
        std::vector<StringList> got;
        StringList reasons;
        for (const auto* route : routes) {
            got.push_back(route->options().groupByAll ? StringList{"..."} : route->options().groupBy);
            append(reasons, {m_routing.describeRoute(*route), m_routing.describeGroupBy(*route)});
        }
        if (got !=
            (alert.expectedGroupBy.size() == 1 ? std::vector(routes.size(), alert.expectedGroupBy.front())
                                               : alert.expectedGroupBy))
            addFailure(alert, "is grouped by " + joined(alert.expectedGroupBy, ", ", formatList),
                joined(got, ", ", formatList), std::move(reasons));
    }

    /// Simulates the routing test case, and checks the resulting alert groups and notifications against its
    /// expectations.
    void checkSimulation()
    {
        auto simulation = simulateTestCase(m_context, m_test);
        if (!simulation)
            return addFailure(
                m_test.line, "the case cannot be played:", {}, splitAt(simulation.error().toString(), '\n'));
        m_simulation = std::move(*simulation);
        if (m_test.expectedGroups)
            checkGroups();
        if (!m_test.expectedNotifications || reportMissingStartTime() || !checkAllRendered())
            return;
        std::set<std::string> handledReceivers;
        for (const auto& expectation : *m_test.expectedNotifications) {
            handledReceivers.insert(expectation.receiver);
            checkNotification(expectation);
        }
        for (const auto& notification : m_simulation.notifications)
            if (handledReceivers.insert(notification.receiver).second)
                addFailure(m_test.line, "no notification to " + notification.receiver, formatNotification(notification),
                    describeAlertOutcomes(notification.receiver));
    }

    void checkGroups()
    {
        auto unmatchedGroups = m_simulation.groups;
        auto expectedGroups = *m_test.expectedGroups;
        std::ranges::stable_partition(expectedGroups, [](const ExpectedGroup& group) { return group.alertCount > 0; });
        const auto text = [](const std::string& receiver, const model::Labels& labels, int alerts) {
            return "the group " + labels.toString() + " of " + receiver +
                (alerts > 0 ? ", alerts: " + std::to_string(alerts) : "");
        };
        for (const auto& group : expectedGroups) {
            const auto found = std::ranges::find_if(unmatchedGroups, [&](const CaseSimulationResult::Group& actual) {
                return receiverOf(actual.route) == group.receiver && actual.labels == group.labels &&
                    (group.alertCount == 0 || group.alertCount == actual.firingAlertCount);
            });
            if (found != unmatchedGroups.end())
                unmatchedGroups.erase(found);
            else
                addFailure(group.line, text(group.receiver, group.labels, group.alertCount), "no such group",
                    describeAlertOutcomes(group.receiver));
        }
        for (const auto& actual : unmatchedGroups)
            addFailure(m_test.line, "no further group",
                text(receiverOf(actual.route), actual.labels, actual.firingAlertCount),
                {m_routing.describeRoute(*actual.route), m_routing.describeGroupBy(*actual.route)});
    }

    /// Records a failure if the test case needs a start time (the `at` key) but has none. A start time is needed if a
    /// firing alert takes a route with time intervals. Returns true if a failure was recorded.
    bool reportMissingStartTime()
    {
        return std::ranges::any_of(m_simulation.alerts, [&](const auto& alert) {
            const auto& [labels, outcome] = alert;
            const auto routes = m_routing.root().match(labels);
            const auto timedRoute = std::ranges::find_if(routes, hasTimeIntervals);
            if (m_test.at || !outcome.firedAt || timedRoute == routes.end())
                return false;
            addFailure(m_test.line, "the case needs “at”, because a route of its alerts has time intervals:", {},
                {outcome.origin, m_routing.describeRoute(**timedRoute)});
            return true;
        });
    }

    /// Returns whether all notifications were rendered. Records one failure for each integration with a rendering
    /// error.
    bool checkAllRendered()
    {
        std::set<std::pair<std::string, std::string>> failed;
        for (const auto& notification : m_simulation.notifications)
            if (!notification.draft && failed.emplace(notification.receiver, notification.integration).second)
                addFailure(m_test.line, "a notification cannot be written: " + formatNotification(notification), {},
                    {m_routing.receiverLocationPrefix(notification.receiver) + notification.draft.error().message});
        return failed.empty();
    }

    void checkNotification(const ExpectedNotification& expectation)
    {
        std::vector<const Notification*> candidates, matching;
        for (const auto& notification : m_simulation.notifications) {
            if (notification.receiver != expectation.receiver || notification.status != expectation.status ||
                !(expectation.integration.empty() || notification.integration == expectation.integration ||
                    notification.integration.starts_with(expectation.integration + "[")))
                continue;
            candidates.push_back(&notification);
            if (std::ranges::all_of(
                    expectation.contains, [&](const std::string& part) { return messageContains(notification, part); }))
                matching.push_back(&notification);
        }
        const auto expected = formatExpectation(expectation);
        if (candidates.empty())
            return addFailure(expectation.line, expected, "none in " + formatDuration(m_test.duration),
                explainMissingNotification(expectation));
        if (matching.empty()) {
            const auto lacking = [&](const std::string& part) { return !messageContains(*candidates.front(), part); };
            return addFailure(expectation.line, expected,
                formatNotification(*candidates.front()) + ", without " +
                    goQuote(*std::ranges::find_if(expectation.contains, lacking)),
                describeMessage(*candidates.front()));
        }
        for (const auto* notification : matching)
            for (const auto& part : expectation.notContains)
                if (messageContains(*notification, part))
                    return addFailure(expectation.line, expected,
                        formatNotification(*notification) + ", with " + goQuote(part), describeMessage(*notification));
        const auto first = matching.front()->at;
        const bool isOnTime = first >= expectation.after.value_or(first) && first <= expectation.within.value_or(first);
        if (isOnTime && (expectation.count == 0 || static_cast<std::size_t>(expectation.count) == matching.size()))
            return;
        addFailure(expectation.line, expected,
            std::to_string(matching.size()) + " ×, after " +
                joined(
                    matching, ", ", [](const Notification* notification) { return formatDuration(notification->at); }),
            describeAlertOutcomes(expectation.receiver));
    }

    static bool messageContains(const Notification& notification, const std::string& part)
    {
        return notification.draft->text.contains(part);
    }

    /// Returns lines for the report of a failed test. They show the notification's route and the message that its
    /// receiver would send.
    StringList describeMessage(const Notification& notification) const
    {
        StringList lines{m_routing.describeRoute(*notification.route),
            m_routing.receiverLocationPrefix(notification.receiver) + "this receiver would send:"};
        for (const auto& line : splitAt(notification.draft->shown, '\n'))
            if (!trimmed(line, lineSpace).empty())
                lines.push_back("    " + line);
        return lines;
    }

    StringList explainMissingNotification(const ExpectedNotification& expectation) const
    {
        StringList lines;
        if (const auto* receiver = m_routing.config().receiver(expectation.receiver)) {
            const auto text = [](const alertmanager::IntegrationConfig& integration) {
                return integration.label() + (integration.sendResolved ? "" : " (send_resolved: false)");
            };
            lines.push_back(m_routing.receiverLocationPrefix(expectation.receiver) + expectation.receiver + " has " +
                (receiver->integrations.empty() ? "no integration" : joined(receiver->integrations, ", ", text)));
        }
        append(lines, describeAlertOutcomes(expectation.receiver));
        return lines;
    }

    /// Describes the alerts that were routed to `receiver`, and what suppressed them. If there are none, describes
    /// where the other alerts went.
    StringList describeAlertOutcomes(const std::string& receiver) const
    {
        if (m_failureCount >= failuresMax)
            return {}; // The failure will not be printed.
        StringList routedLines, otherLines;
        for (const auto& [labels, outcome] : m_simulation.alerts) {
            const auto routes = m_routing.root().match(labels);
            const bool isRouted = std::ranges::contains(routes, receiver, receiverOf);
            auto& lines = isRouted ? routedLines : otherLines;
            lines.push_back(outcome.origin);
            if (!outcome.firedAt || lines.size() > reasonsMax)
                continue;
            for (const auto* route : routes) {
                const auto& options = route->options();
                if (isRouted && options.receiver != receiver)
                    continue;
                lines.push_back("    " + m_routing.describeRoute(*route) + " (group_wait " +
                    formatDuration(options.groupWait) + ", group_interval " + formatDuration(options.groupInterval) +
                    ", repeat_interval " + formatDuration(options.repeatInterval) + ")");
                if (const auto suppression = outcome.suppressionByRoute.find(route->index());
                    suppression == outcome.suppressionByRoute.end())
                    lines.emplace_back("    the case ends before its group is flushed");
                else if (!suppression->second.empty())
                    lines.push_back("    " + suppression->second);
            }
            for (const auto& line : isRouted ? StringList() : m_routing.explainNotRoutedTo(receiver, labels))
                lines.push_back("    " + line);
        }
        if (m_simulation.alerts.empty())
            return {"no rule of " + joined(m_context.ruleContext.ruleFiles) + " gives an alert for these series"};
        return routedLines.empty() ? otherLines : routedLines;
    }

    const CaseSimulationContext& m_context;
    const RoutingExplainer& m_routing;
    const RouteTestCase& m_test;
    SuppressionExplainer m_suppression;
    CaseSimulationResult m_simulation;
    StringList m_failures;
    /// Total number of failures. Includes the failures beyond failuresMax, which are not printed.
    std::size_t m_failureCount = 0;
};

} // namespace

StringList checkTestCase(const CaseSimulationContext& context, const RouteTestCase& test)
{
    return TestCaseChecker(context, test).run();
}

} // namespace halab::routetest
