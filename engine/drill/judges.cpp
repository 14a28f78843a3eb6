#include "drill/judges.h"

#include "base/ranges.h"
#include "drill/damage.h"
#include "drill/excuses.h"
#include "drill/words.h"
#include "explain/notification_kind.h"

#include <algorithm>

namespace halab::lab::drill {

namespace judges_detail {

using Part = TestAlert::Part;

bool isSilenced(const TestAlert& alert) { return alert.part == Part::Silenced || alert.part == Part::SilencedLater; }

/// Returns true if the failure ends before any rule could detect it, or has no effect that a metric shows.
bool isPassing(const Cluster& cluster, const Failure& failure)
{
    using Kind = Failure::Kind;
    if (failure.kind == Kind::Cut) { // a third Alertmanager relays gossip between the two
        const Names members = nodesOf(cluster, NodeKind::Alertmanager);
        return members.size() > 2 && containsValue(members, failure.names.front()) &&
            containsValue(members, failure.names.back());
    }
    return failure.kind == Kind::Restart || failure.kind == Kind::RestartInTurn || failure.kind == Kind::SlowReceiver;
}

/// Looks in [from, to) for copies of an alert that arrive too close together to be reminders. Returns a violation with
/// the highest copy count, or std::nullopt. One notification holds several copies if replicas label the alert
/// differently.
std::optional<Harm> repetition(std::vector<Notification> all, Duration repeatInterval, Duration from, Duration to)
{
    const auto isDuplicate = [&](const Notification& later, const Notification& earlier) {
        return explain::classify({.repeatsPrevious = true,
                   .sincePrevious = later.at - earlier.at,
                   .repeatInterval = repeatInterval}) == explain::NotificationKind::Duplicate;
    };
    // The alert never ends, so one that fires again after a "resolved" is a copy, too.
    std::erase_if(all, [](const Notification& one) { return one.firing == 0; });
    std::optional<Harm> out;
    for (std::size_t first = 0, last = 0; last < all.size(); ++last) {
        while (first < last && !isDuplicate(all[last], all[first]))
            ++first;
        const int copies = std::max(static_cast<int>(last - first) + 1, all[last].firing);
        if (copies < 2 || all[last].at < from || all[last].at >= to)
            continue;
        if (!out)
            out = Harm{.wrong = all[last], .earlier = all[first]};
        out->notifications = std::max(out->notifications, static_cast<int>(last - first) + 1);
        out->copies = std::max(out->copies, copies);
    }
    return out;
}

} // namespace judges_detail

Judges::Judges(const Scenario& scenario, Seen usual, Duration within)
    : m_scenario(scenario)
    , m_usual(std::move(usual))
    , m_within(within)
{
    for (std::size_t i = 0; i < scenario.alerts.size(); ++i) {
        if (judges_detail::isSilenced(scenario.alerts[i]))
            continue;
        for (Notification& one : arrivals(m_usual, i)) {
            one.alert = i;
            const auto isIt = [&](const Notification& due) { return due.alert == i && isSamePlace(due, one); };
            if (one.firing > 0 && std::ranges::none_of(m_due, isIt))
                m_due.push_back(one);
            addOnce(m_listeners, one.node);
        }
    }
    std::vector<Duration> newest;
    for (const Notification& one : m_usual.notifications) {
        if (!isBeat(one))
            continue;
        const auto beat = std::ranges::find_if(m_beats, [&](const Beat& old) { return isSamePlace(old.first, one); });
        if (beat == m_beats.end()) {
            m_beats.push_back({.first = one});
            newest.push_back(one.at);
        } else {
            Duration& before = newest[static_cast<std::size_t>(beat - m_beats.begin())];
            beat->period = std::max(beat->period, one.at - std::exchange(before, one.at));
        }
    }
    // Drop heartbeats that arrived only once, apart from duplicates: a run is too short to miss them.
    std::erase_if(m_beats, [&](const Beat& beat) {
        return std::ranges::none_of(m_usual.notifications,
                   [&](const Notification& one) {
                       return isBeat(one) && isSamePlace(beat.first, one) && one.at > m_usual.end - m_usual.end / 2;
                   }) ||
            beat.period == Duration{};
    });
}

std::vector<std::string> Judges::usedReceivers() const
{
    Names out = nodesOf(m_scenario.cluster, NodeKind::Receiver);
    std::erase_if(out, [&](const std::string& node) {
        return std::ranges::find(m_usual.notifications, node, &Notification::node) == m_usual.notifications.end();
    });
    return out;
}

/// Mail relays, and bridges on the servers' own machines, count as one destination because they forward to the same
/// people.
bool Judges::isSamePlace(const Notification& one, const Notification& other) const
{
    const auto isRelay = [&](const Notification& it) {
        const NodeSpec* node = nodeNamed(m_scenario.cluster, it.node);
        return it.integration.starts_with("email") || (node != nullptr && !node->machine.empty());
    };
    return one.receiver == other.receiver && one.integration == other.integration &&
        (one.node == other.node || (isRelay(one) && isRelay(other)));
}

bool Judges::isBeat(const Notification& one) const
{
    return !one.node.empty() && std::ranges::any_of(one.names, [&](const std::string& name) {
        return containsValue(m_scenario.heartbeats, name);
    });
}

std::vector<Notification> Judges::arrivals(const Seen& seen, std::size_t alert, const Notification* like) const
{
    const TestAlert& test = m_scenario.alerts[alert];
    std::vector<Notification> out;
    std::ranges::copy_if(seen.notifications, std::back_inserter(out), [&](const Notification& one) {
        const bool isOfIt = test.part == TestAlert::Part::Mixed
            ? one.at >= test.begins && containsValue(one.names, test.name)
            : one.alert == alert;
        return isOfIt && !one.node.empty() && (like == nullptr || isSamePlace(one, *like));
    });
    std::ranges::stable_sort(out, {}, &Notification::at);
    return out;
}

std::optional<Notification> Judges::firstLike(const Notification& due, const Run& run, const Seen& seen) const
{
    for (const Notification& one : arrivals(seen, *due.alert, &due))
        if (one.firing > 0 && one.at <= std::min(run.until, due.at + patience))
            return one;
    return std::nullopt;
}

Judgement Judges::notified(const Run& run, const Seen& seen) const
{
    Judgement out{.isJudged = true};
    for (const Notification& due : m_due)
        if (!firstLike(due, run, seen))
            out.harms.push_back({.alert = due.alert, .wrong = due});
    return out;
}

Judgement Judges::inTime(const Run& run, const Seen& seen) const
{
    Judgement out;
    for (const Notification& due : m_due) {
        const auto first = firstLike(due, run, seen);
        if (!first || (!run.failures.empty() && due.at < run.at))
            continue;
        out.isJudged = true;
        const Duration late = std::chrono::round<std::chrono::seconds>(first->at - due.at);
        out.span = std::max(out.span, run.failures.empty() ? due.at - m_scenario.alerts[*due.alert].begins : late);
        if (late > m_within)
            out.harms.push_back({.alert = due.alert, .wrong = *first, .earlier = due});
    }
    return out;
}

Judgement Judges::once(const Run& run, const Seen& seen) const
{
    Judgement out{.isJudged = true};
    for (const Notification& due : m_due) {
        const TestAlert& test = m_scenario.alerts[*due.alert];
        if (test.part == TestAlert::Part::Mixed) // other alerts in its group cause further notifications
            continue;
        const auto all = arrivals(seen, *due.alert, &due);
        const Duration from = run.failures.empty() ? Duration{} : run.at;
        for (const auto& [begin, end] : {std::pair(from, run.until), std::pair(run.until, run.end)})
            if (auto harm = judges_detail::repetition(all, test.repeatInterval, begin, end)) {
                harm->alert = due.alert;
                out.harms.push_back(std::move(*harm));
            }
    }
    return out;
}

/// A test alert stays active until the run ends, so every delivered "resolved" is false. The promise holds trivially if
/// no receiver is sent resolved notifications.
Judgement Judges::truthful(const Run& run, const Seen& seen) const
{
    Judgement out{.isJudged = true};
    for (const Notification& one : seen.notifications)
        if (explain::classify({.saysResolved = one.resolved > 0,
                .isAlertStillActive = one.alert && *one.alert < m_scenario.alerts.size()}) ==
                explain::NotificationKind::FalseResolved &&
            !one.node.empty() && (run.failures.empty() || one.at >= run.at))
            out.harms.push_back({.alert = one.alert, .wrong = one});
    return out;
}

Judgement Judges::silenced(const Run& run, const Seen& seen) const
{
    Judgement out;
    // The silenced alerts are copies of the first test alert. If that one reaches no receiver, their absence proves
    // nothing.
    const bool isTelling = std::ranges::any_of(m_due, [](const Notification& due) { return due.alert == 0U; });
    for (std::size_t i = 0; i < m_scenario.alerts.size() && isTelling; ++i) {
        if (!judges_detail::isSilenced(m_scenario.alerts[i]) || !containsValue(seen.silences, std::to_string(i)))
            continue;
        out.isJudged = true;
        for (const Notification& one : arrivals(seen, i))
            if (one.firing > 0 && (run.failures.empty() || one.at >= run.at))
                out.harms.push_back({.alert = i, .wrong = one});
    }
    return out;
}

bool Judges::isNews(const Notification& one) const
{
    const auto isUsualName = [&](const std::string& name) {
        return std::ranges::any_of(m_usual.notifications,
            [&](const Notification& usual) { return usual.group == one.group && containsValue(usual.names, name); });
    };
    const auto isAsLarge = [&](const Notification& usual) {
        return usual.group == one.group && usual.firing >= one.firing;
    };
    return !one.alert && !one.node.empty() && one.firing > 0 &&
        !(std::ranges::all_of(one.names, isUsualName) && std::ranges::any_of(m_usual.notifications, isAsLarge));
}

std::optional<Duration> Judges::missedAt(const Beat& beat, const Run& run, const Seen& seen) const
{
    if (Damage(m_scenario.cluster, run.failures).gone.contains(beat.first.node)) // the heartbeat monitor is down too
        return std::nullopt;
    Duration alarm = beat.first.at + beat.period + heartbeatGrace;
    for (const Notification& one : seen.notifications)
        if (isBeat(one) && isSamePlace(beat.first, one) && one.at <= alarm)
            alarm = std::max(alarm, one.at + beat.period + heartbeatGrace);
    return alarm;
}

Judgement Judges::noticed(const Run& run, const Seen& seen) const
{
    const auto isPassing = [&](const Failure& one) { return judges_detail::isPassing(m_scenario.cluster, one); };
    if (std::ranges::all_of(run.failures, isPassing))
        return {};
    Duration first = Duration::max();
    for (const Notification& one : seen.notifications)
        if (one.at >= run.at && one.at < first && isNews(one))
            first = one.at;
    for (const Beat& beat : m_beats)
        first = std::min(first, missedAt(beat, run, seen).value_or(first));
    if (first <= std::min(run.until, run.at + patience))
        return {.isJudged = true, .span = first - run.at};
    Judgement out{.isJudged = true, .harms = {Harm{}}};
    out.harms.front().wrong.at = std::min(run.until, run.at + patience);
    for (const auto& [name, at] : seen.fired)
        if (!m_usual.fired.contains(name) && at < run.until)
            out.untold.push_back(name);
    return out.untold.empty() && !m_scenario.blindJobs.empty() ? Judgement() : out;
}

Judgement Judges::judgeOne(Promise promise, const Run& run, const Seen& seen) const
{
    static constexpr std::array judges{
        &Judges::notified, &Judges::inTime, &Judges::once, &Judges::truthful, &Judges::silenced, &Judges::noticed};
    Judgement out = (this->*judges.at(indexOf(promise)))(run, seen);
    const Excuses excuses(m_scenario, run, seen, m_listeners);
    for (Harm& harm : out.harms) {
        harm.isAfterwards = promise != Promise::Notified && promise != Promise::InTime && promise != Promise::Noticed &&
            harm.wrong.at >= run.until;
        harm.excuse = excuses.of(promise, harm);
    }
    return out;
}

Judgements Judges::judge(const Run& run, const Seen& seen) const
{
    Judgements out;
    for (const Promise promise : promises)
        out.at(indexOf(promise)) = judgeOne(promise, run, seen);
    return out;
}

bool Judges::isOpen(Promise promise, const Run& run, const Seen& seen) const
{
    if (promise != Promise::Notified && promise != Promise::Noticed)
        return false;
    return std::ranges::any_of(judgeOne(promise, run, seen).harms, [&](const Harm& harm) {
        return harm.excuse == Excuse::None &&
            run.until < (promise == Promise::Notified ? harm.wrong.at : run.at) + patience;
    });
}

} // namespace halab::lab::drill
