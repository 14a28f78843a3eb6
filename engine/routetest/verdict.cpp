#include "routetest/verdict.h"

#include "alertmanager/notify/truncate.h"
#include "base/durations.h"
#include "base/gotext.h"
#include "base/text.h"
#include "base/visible.h"

#include <algorithm>
#include <set>

namespace halab::deploy::routetest {

namespace {

constexpr std::size_t failuresMax = 100; ///< Limit on the failures that are reported per case.
constexpr std::size_t reasonsMax = 60, lineLettersMax = 500; ///< Limits on the explanation lines of one failure.

using Routes = std::vector<const Route*>;
using Notification = Rehearsal::Notification;

const std::string& receiverOf(const Route* route) { return route->options().receiver; }
bool hasIntervals(const Route* route)
{
    return !route->options().muteTimeIntervals.empty() || !route->options().activeTimeIntervals.empty();
}
std::string listText(const Names& names) { return "[" + joined(names) + "]"; }
void append(Names& lines, const Names& more) { lines.insert(lines.end(), more.begin(), more.end()); }

std::string notificationText(const Notification& one)
{
    return one.receiver + "/" + one.integration + " after " + formatDuration(one.at) + ", " + one.status + ", group " +
        one.group.toString();
}

std::string expectationText(const ExpectedNotification& wanted)
{
    auto text = (wanted.count > 0 ? std::to_string(wanted.count) + " × " : "a ") + wanted.status + " notification to " +
        wanted.receiver + (wanted.integration.empty() ? "" : "/" + wanted.integration);
    const auto quoted = [](const std::string& part) { return goQuote(part); };
    text += wanted.contains.empty() ? "" : " with " + joined(wanted.contains, ", ", quoted);
    text += wanted.lacks.empty() ? "" : " without " + joined(wanted.lacks, ", ", quoted);
    text += wanted.after ? ", not before " + formatDuration(*wanted.after) : "";
    return text + (wanted.within ? ", within " + formatDuration(*wanted.within) : "");
}

class Verdict {
public:
    Verdict(const RehearsalParts& parts, const TestCase& test)
        : m_parts(parts)
        , m_routing(parts.routing)
        , m_test(test)
        , m_holds(m_routing, test, parts.file.name)
    {
    }

    Names failures()
    {
        for (const auto& alert : m_test.alerts)
            if (alert.fires)
                m_holds.add(std::make_shared<alertmanager::Alert>(alertOf(alert, m_test)));
        for (const auto& alert : m_test.alerts) {
            const auto routes = m_routing.root().match(alert.labels);
            checkReceivers(alert, routes);
            checkHolds(alert);
            checkMuted(alert, routes);
            checkGroupBy(alert, routes);
        }
        if (m_test.groups || m_test.notifications)
            checkRehearsal();
        if (m_count > failuresMax)
            m_failures.push_back("    and " + std::to_string(m_count - failuresMax) + " more failures of this case");
        return std::move(m_failures);
    }

private:
    /// Records a failure at `line` of the test file. If `got` is empty, `expected` is the complete message.
    void complain(int line, const std::string& expected, const std::string& got, Names reasons = {})
    {
        if (++m_count > failuresMax)
            return;
        if (const auto count = reasons.size(); count > reasonsMax) {
            reasons.resize(reasonsMax);
            reasons.push_back("and " + std::to_string(count - reasonsMax) + " more lines");
        }
        const auto shown = [](const std::string& text) {
            return visibleLine(alertmanager::truncateInRunes(text, lineLettersMax).text);
        };
        auto text = "    " + shown(placeText(m_parts.file.name, line) + m_test.name) + "\n        " +
            (got.empty() ? shown(expected) : "exp: " + shown(expected) + "\n        got: " + shown(got));
        for (const auto& reason : reasons)
            text += "\n        " + shown(reason);
        m_failures.push_back(std::move(text));
    }

    void complain(const TestAlert& alert, const std::string& expected, const std::string& got, Names reasons)
    {
        complain(alert.line, alert.labels.toString() + " " + expected, got, std::move(reasons));
    }

    void checkReceivers(const TestAlert& alert, const Routes& routes)
    {
        Names got, reasons;
        std::ranges::transform(routes, std::back_inserter(got), receiverOf);
        if (alert.receivers.empty() || got == alert.receivers)
            return;
        for (const auto* route : routes)
            reasons.push_back(m_routing.text(*route));
        for (const auto& receiver : std::set(alert.receivers.begin(), alert.receivers.end()))
            if (std::ranges::count(got, receiver) == 0)
                append(reasons, m_routing.whyNotTo(receiver, alert.labels));
        complain(alert, "goes to " + listText(alert.receivers), listText(got), std::move(reasons));
    }

    /// Checks inhibition and silencing. An alert with expected receivers must not be suppressed, unless that is
    /// expected, too.
    void checkHolds(const TestAlert& alert)
    {
        const auto isAsked = [&](const std::optional<bool>& expected) { return expected || !alert.receivers.empty(); };
        if (isAsked(alert.isInhibited)) {
            const auto why = m_holds.inhibition(alert.labels, m_test.start());
            if (!why.empty() && alert.isInhibited != true)
                complain(alert, "is not inhibited", "inhibited", {why});
            else if (why.empty() && alert.isInhibited == true)
                complain(alert, "is inhibited", "not inhibited",
                    m_count < failuresMax ? m_holds.whyNotInhibited(alert.labels) : Names());
        }
        if (isAsked(alert.isSilenced)) {
            const auto why = m_holds.silence(alert.labels, m_test.start());
            if (!why.empty() && alert.isSilenced != true)
                complain(alert, "is not silenced", "silenced", {why});
            else if (why.empty() && alert.isSilenced == true)
                complain(alert, "is silenced", "not silenced", {"no silence of the case matches it"});
        }
    }

    void checkMuted(const TestAlert& alert, const Routes& routes)
    {
        if (!m_test.at || (alert.receivers.empty() && !alert.isMuted && !alert.mutedReceivers))
            return;
        Names all, muted, reasons;
        for (const auto* route : routes) {
            all.push_back(receiverOf(route));
            if (m_routing.isMuted(*route, *m_test.at))
                muted.push_back(receiverOf(route));
            append(reasons, {m_routing.text(*route), m_routing.intervalsText(*route, *m_test.at)});
        }
        const auto expected = alert.mutedReceivers.value_or(alert.isMuted == true ? all : Names());
        const auto text = [](const Names& names) {
            return names.empty() ? "not muted" : "muted for " + listText(names);
        };
        if (!std::ranges::is_permutation(muted, expected))
            complain(alert, "is " + text(expected), text(muted), std::move(reasons));
    }

    void checkGroupBy(const TestAlert& alert, const Routes& routes)
    {
        if (alert.groupBy.empty())
            return;
        std::vector<Names> got;
        Names reasons;
        for (const auto* route : routes) {
            got.push_back(route->options().groupByAll ? Names{"..."} : route->options().groupBy);
            append(reasons, {m_routing.text(*route), m_routing.groupByText(*route)});
        }
        if (got != (alert.groupBy.size() == 1 ? std::vector(routes.size(), alert.groupBy.front()) : alert.groupBy))
            complain(alert, "is grouped by " + joined(alert.groupBy, ", ", listText), joined(got, ", ", listText),
                std::move(reasons));
    }

    /// Simulates the case, and checks the expected groups and notifications.
    void checkRehearsal()
    {
        auto played = rehearse(m_parts, m_test);
        if (!played)
            return complain(m_test.line, "the case cannot be played:", {}, splitAt(played.error().toString(), '\n'));
        m_played = std::move(*played);
        if (m_test.groups)
            checkGroups();
        if (!m_test.notifications || dependsOnTheDay() || !areAllWritten())
            return;
        std::set<std::string> named;
        for (const auto& wanted : *m_test.notifications) {
            named.insert(wanted.receiver);
            checkNotification(wanted);
        }
        for (const auto& one : m_played.notifications)
            if (named.insert(one.receiver).second)
                complain(
                    m_test.line, "no notification to " + one.receiver, notificationText(one), storiesOf(one.receiver));
    }

    void checkGroups()
    {
        auto left = m_played.groups;
        auto wanted = *m_test.groups;
        std::ranges::stable_partition(wanted, [](const ExpectedGroup& group) { return group.alerts > 0; });
        const auto text = [](const std::string& receiver, const model::Labels& labels, int alerts) {
            return "the group " + labels.toString() + " of " + receiver +
                (alerts > 0 ? ", alerts: " + std::to_string(alerts) : "");
        };
        for (const auto& group : wanted) {
            const auto found = std::ranges::find_if(left, [&](const Rehearsal::Group& one) {
                return receiverOf(one.route) == group.receiver && one.labels == group.labels &&
                    (group.alerts == 0 || group.alerts == one.alerts);
            });
            if (found != left.end())
                left.erase(found);
            else
                complain(group.line, text(group.receiver, group.labels, group.alerts), "no such group",
                    storiesOf(group.receiver));
        }
        for (const auto& one : left)
            complain(m_test.line, "no further group", text(receiverOf(one.route), one.labels, one.alerts),
                {m_routing.text(*one.route), m_routing.groupByText(*one.route)});
    }

    /// Records a failure and returns true if the case has no `at`, although a route of a firing alert has time
    /// intervals.
    bool dependsOnTheDay()
    {
        return std::ranges::any_of(m_played.alerts, [&](const auto& alert) {
            const auto& [labels, story] = alert;
            const auto routes = m_routing.root().match(labels);
            const auto timed = std::ranges::find_if(routes, hasIntervals);
            if (m_test.at || !story.firedAt || timed == routes.end())
                return false;
            complain(m_test.line, "the case needs “at”, because a route of its alerts has time intervals:", {},
                {story.origin, m_routing.text(**timed)});
            return true;
        });
    }

    /// Returns whether all notifications were rendered. Records one failure for each integration with a rendering
    /// error.
    bool areAllWritten()
    {
        std::set<std::pair<std::string, std::string>> failed;
        for (const auto& one : m_played.notifications)
            if (!one.draft && failed.emplace(one.receiver, one.integration).second)
                complain(m_test.line, "a notification cannot be written: " + notificationText(one), {},
                    {m_routing.placeOfReceiver(one.receiver) + one.draft.error().message});
        return failed.empty();
    }

    void checkNotification(const ExpectedNotification& wanted)
    {
        std::vector<const Notification*> near, fitting;
        for (const auto& one : m_played.notifications) {
            if (one.receiver != wanted.receiver || one.status != wanted.status ||
                !(wanted.integration.empty() || one.integration == wanted.integration ||
                    one.integration.starts_with(wanted.integration + "[")))
                continue;
            near.push_back(&one);
            if (std::ranges::all_of(wanted.contains, [&](const std::string& part) { return has(one, part); }))
                fitting.push_back(&one);
        }
        const auto expected = expectationText(wanted);
        if (near.empty())
            return complain(wanted.line, expected, "none in " + formatDuration(m_test.duration), whyNone(wanted));
        if (fitting.empty()) {
            const auto lacking = [&](const std::string& part) { return !has(*near.front(), part); };
            return complain(wanted.line, expected,
                notificationText(*near.front()) + ", without " +
                    goQuote(*std::ranges::find_if(wanted.contains, lacking)),
                linesOf(*near.front()));
        }
        for (const auto* one : fitting)
            for (const auto& part : wanted.lacks)
                if (has(*one, part))
                    return complain(
                        wanted.line, expected, notificationText(*one) + ", with " + goQuote(part), linesOf(*one));
        const auto first = fitting.front()->at;
        const bool isOnTime = first >= wanted.after.value_or(first) && first <= wanted.within.value_or(first);
        if (isOnTime && (wanted.count == 0 || static_cast<std::size_t>(wanted.count) == fitting.size()))
            return;
        complain(wanted.line, expected,
            std::to_string(fitting.size()) + " ×, after " +
                joined(fitting, ", ", [](const Notification* one) { return formatDuration(one->at); }),
            storiesOf(wanted.receiver));
    }

    static bool has(const Notification& one, const std::string& part)
    {
        return one.draft->text.find(part) != std::string::npos;
    }

    /// Returns the lines that show a notification's route and message in a failure.
    Names linesOf(const Notification& one) const
    {
        Names lines{m_routing.text(*one.route), m_routing.placeOfReceiver(one.receiver) + "this receiver would send:"};
        for (const auto& line : splitAt(one.draft->shown, '\n'))
            if (!trimmed(line, lineSpace).empty())
                lines.push_back("    " + line);
        return lines;
    }

    Names whyNone(const ExpectedNotification& wanted) const
    {
        Names lines;
        if (const auto* receiver = m_routing.config().receiver(wanted.receiver)) {
            const auto text = [](const alertmanager::IntegrationConfig& one) {
                return one.label() + (one.sendResolved ? "" : " (send_resolved: false)");
            };
            lines.push_back(m_routing.placeOfReceiver(wanted.receiver) + wanted.receiver + " has " +
                (receiver->integrations.empty() ? "no integration" : joined(receiver->integrations, ", ", text)));
        }
        append(lines, storiesOf(wanted.receiver));
        return lines;
    }

    /// Describes the alerts that were routed to `receiver`, and what suppressed them. If there are none, describes
    /// where the other alerts went.
    Names storiesOf(const std::string& receiver) const
    {
        if (m_count >= failuresMax)
            return {}; // The failure will not be printed.
        Names theirs, others;
        for (const auto& [labels, story] : m_played.alerts) {
            const auto routes = m_routing.root().match(labels);
            const bool isTheirs = std::ranges::count(routes, receiver, receiverOf) > 0;
            auto& lines = isTheirs ? theirs : others;
            lines.push_back(story.origin);
            if (!story.firedAt || lines.size() > reasonsMax)
                continue;
            for (const auto* route : routes) {
                const auto& options = route->options();
                if (isTheirs && options.receiver != receiver)
                    continue;
                lines.push_back("    " + m_routing.text(*route) + " (group_wait " + formatDuration(options.groupWait) +
                    ", group_interval " + formatDuration(options.groupInterval) + ", repeat_interval " +
                    formatDuration(options.repeatInterval) + ")");
                if (const auto held = story.held.find(route->index()); held == story.held.end())
                    lines.emplace_back("    the case ends before its group is flushed");
                else if (!held->second.empty())
                    lines.push_back("    " + held->second);
            }
            for (const auto& line : isTheirs ? Names() : m_routing.whyNotTo(receiver, labels))
                lines.push_back("    " + line);
        }
        if (m_played.alerts.empty())
            return {"no rule of " + joined(m_parts.rules.ruleFiles) + " gives an alert for these series"};
        return theirs.empty() ? others : theirs;
    }

    const RehearsalParts& m_parts;
    const Routing& m_routing;
    const TestCase& m_test;
    Holds m_holds;
    Rehearsal m_played;
    Names m_failures;
    std::size_t m_count = 0; ///< Includes the failures beyond failuresMax, which are not printed.
};

} // namespace

Names failuresOf(const RehearsalParts& parts, const TestCase& test) { return Verdict(parts, test).failures(); }

} // namespace halab::deploy::routetest
