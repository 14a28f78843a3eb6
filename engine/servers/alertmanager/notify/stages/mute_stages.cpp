#include "alertmanager/notify/stages/mute_stages.h"

#include "alertmanager/alert_log.h"
#include "alertmanager/notify/stages/batched_alert_run.h"
#include "base/gotext.h"
#include "base/human_duration.h"
#include "base/rfc3339.h"
#include "base/text.h"
#include "base/i18n.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <set>

namespace halab::alertmanager {

namespace mute_stage {

/// "All 3 alerts are silenced …"
std::string allText(std::size_t count, const std::string& what)
{
    return formatText(I18n::tr("The alert is %1|All %n alerts are %1", "silenced by …", static_cast<int>(count)), {what});
}

/// The first of the named intervals that holds at `now`; an error for a name that does not exist.
Result<std::string> intervalAt(const Config& config, const std::vector<std::string>& names, Time now)
{
    for (const auto& name : names) {
        const auto* interval = config.timeInterval(name);
        if (!interval)
            return fail(ErrorKind::NotFound, "time interval " + name + " doesn't exist in config");
        for (const auto& one : interval->intervals)
            if (one.contains(now))
                return name;
    }
    return std::string{};
}

/// "2026-11-23 06:00 UTC, in 8h12m": when the named intervals change between holding and not holding; "" for not soon.
std::string changeText(const std::optional<Time>& change, Time now)
{
    if (!change)
        return {};
    auto text = formatRfc3339Nano({*change, 0}).substr(0, 16);
    text[10] = ' ';
    return formatText(I18n::tr("%1 UTC, in %2"), {text, formatHumanDuration(*change - now)});
}

/// Who inhibits alerts, collected for the decision.
struct Inhibitors {
    std::set<std::string> fingerprints, labels, equal;

    void add(const Inhibition& found)
    {
        fingerprints.insert(model::fingerprintText(found.source->fingerprint()));
        labels.insert(found.source->labels.toString());
        equal.insert(found.rule->equal().begin(), found.rule->equal().end());
    }
    /// At most three of them by their labels.
    std::string text() const
    {
        std::string out;
        std::size_t shown = 0;
        for (const auto& one : labels) {
            if (++shown > 3)
                break;
            out = out.empty() ? one : formatText(I18n::tr("%1 and %2"), {out, one});
        }
        return labels.size() > 3 ? formatText(I18n::tr("%1 and %2 more"), {out, std::to_string(labels.size() - 3)}) : out;
    }
    std::string sentence() const
    {
        const auto out = formatText(labels.size() == 1 ? I18n::tr("inhibited by the firing alert %1")
                                                   : I18n::tr("inhibited by the firing alerts %1"),
            {text()});
        return equal.empty() ? out : formatText(I18n::tr("%1 with the same %2", "labels"), {out, joined(equal)});
    }
};

} // namespace mute_stage

std::vector<std::string> intervalsThatMute(
    const Config& config, const std::vector<std::string>& mute, const std::vector<std::string>& active, Time now)
{
    const auto holds = [&](const std::string& name) {
        return !mute_stage::intervalAt(config, {name}, now).value_or(std::string{}).empty();
    };
    std::vector<std::string> holding;
    std::ranges::copy_if(mute, std::back_inserter(holding), holds);
    return holding.empty() && !active.empty() && std::ranges::none_of(active, holds) ? active : holding;
}

std::unique_ptr<StageRun> InhibitStage::start(Notification& notification, Alerts alerts, Next next)
{
    struct Found {
        Alerts open;
        mute_stage::Inhibitors inhibitors;
        AlertPtr overlooked;
    };
    const auto found = std::make_shared<Found>();
    const auto look = [this, found](const AlertPtr& alert) {
        const auto inhibition = m_parts.inhibitor.inhibition(alert->labels, alert->fingerprint());
        if (inhibition)
            found->inhibitors.add(inhibition);
        else
            found->open.push_back(alert);
        if (inhibition.overlooked)
            found->overlooked = inhibition.overlooked;
    };
    const auto finish = [this, found, &notification](const Alerts& all) {
        auto& [open, inhibitors, overlooked] = *found;
        m_parts.metrics.suppressed("inhibition", all.size() - open.size());
        alertlog::logMutedAlerts(
            m_parts.host.trace(), m_parts.traits, all, open, "inhibition", m_parts.host.clock().now());
        if (overlooked)
            notification.advice =
                formatText(I18n::tr("It is not inhibited, although %1 is firing. Of all alerts that can inhibit it, the "
                                 "rule remembers only the one with the latest end, and that one is resolved. "
                                 "Inhibition works again when Prometheus sends %1 again."),
                    {overlooked->labels.toString()});
        if (open.empty()) {
            constexpr std::size_t inhibitorsShown = 10;
            auto outcome =
                endSkipped(reason::inhibited, mute_stage::allText(all.size(), inhibitors.sentence()) + ".", all);
            outcome.end->inhibitedBy.assign(inhibitors.fingerprints.begin(), inhibitors.fingerprints.end());
            for (const auto& labels : inhibitors.labels)
                if (outcome.end->inhibitors.size() < inhibitorsShown)
                    outcome.end->inhibitors.push_back(labels);
            return outcome;
        }
        if (open.size() < all.size())
            notification.notes.push_back(countText(all.size() - open.size()) + " " + inhibitors.sentence());
        return goOn(std::move(open));
    };
    return BatchedAlertRun::start(m_parts.host, std::move(alerts), look, finish, std::move(next));
}

std::unique_ptr<StageRun> SilenceStage::start(Notification& notification, Alerts alerts, Next next)
{
    struct Found {
        Alerts open;
        std::set<std::string> ids;
    };
    const auto found = std::make_shared<Found>();
    const auto look = [this, found](const AlertPtr& alert) {
        auto silencedBy = m_parts.silencer(alert->labels);
        if (silencedBy.empty())
            found->open.push_back(alert);
        found->ids.insert(silencedBy.begin(), silencedBy.end());
        m_parts.marker.setSilenced(alert->fingerprint(), std::move(silencedBy));
    };
    const auto finish = [this, found, &notification](const Alerts& all) {
        auto& [open, ids] = *found;
        m_parts.metrics.suppressed("silence", all.size() - open.size());
        alertlog::logMutedAlerts(
            m_parts.host.trace(), m_parts.traits, all, open, "silence", m_parts.host.clock().now());
        if (open.empty()) {
            auto outcome = endSkipped(reason::silenced,
                mute_stage::allText(all.size(),
                    formatText(I18n::tr("silenced by %n silence: %1|silenced by %n silences: %1", nullptr,
                               static_cast<int>(ids.size())),
                        {joined(ids)})) +
                    ".",
                all);
            outcome.end->silences.assign(ids.begin(), ids.end());
            return outcome;
        }
        if (open.size() < all.size())
            notification.notes.push_back(
                formatText(I18n::tr("%1 silenced by %2"), {countText(all.size() - open.size()), joined(ids)}));
        return goOn(std::move(open));
    };
    return BatchedAlertRun::start(m_parts.host, std::move(alerts), look, finish, std::move(next));
}

std::optional<Time> IntervalChanges::after(const Config& config, const std::vector<std::string>& names, Time now)
{
    auto& known = m_known[names];
    if (known.from <= now && known.change && now < *known.change)
        return known.change;
    known.from = now;
    known.change = nextChange(
        [&](Time t) { return !mute_stage::intervalAt(config, names, t).value_or(std::string{}).empty(); }, now);
    return known.change;
}

std::unique_ptr<StageRun> TimeActiveStage::start(Notification& notification, Alerts alerts, Next next)
{
    const auto& names = notification.flush.activeTimeIntervals;
    if (names.empty()) {
        next(goOn(std::move(alerts)));
        return nullptr;
    }
    const auto now = notification.flush.now;
    const auto holding = mute_stage::intervalAt(m_parts.config, names, now);
    if (!holding) {
        next(endFailed(reason::outsideActiveTime, I18n::tr("The route uses a time interval that does not exist."),
            holding.error(), alerts));
    } else if (holding->empty()) {
        m_parts.metrics.suppressed("active_time_interval", alerts.size());
        alertlog::logMutedRoute(m_parts.host.trace(), m_parts.traits, "not within active", alerts.size());
        const auto change = m_changes.after(m_parts.config, names, now);
        const auto all = joined(std::set<std::string>(names.begin(), names.end()));
        auto outcome = endSkipped(reason::outsideActiveTime,
            formatText(change
                    ? I18n::tr(
                          "The current time is outside the interval %1, so the route is muted until %2.")
                    : I18n::tr("The current time is outside the interval %1, so the route is muted."),
                {all, mute_stage::changeText(change, now)}),
            alerts);
        outcome.end->interval = all;
        outcome.end->until = change;
        next(std::move(outcome));
    } else {
        next(goOn(std::move(alerts)));
    }
    return nullptr;
}

std::unique_ptr<StageRun> TimeMuteStage::start(Notification& notification, Alerts alerts, Next next)
{
    const auto& names = notification.flush.muteTimeIntervals;
    const auto now = notification.flush.now;
    const auto holding = mute_stage::intervalAt(m_parts.config, names, now);
    if (!holding) {
        next(endFailed(reason::timeMuted, I18n::tr("The route uses a time interval that does not exist."),
            holding.error(), alerts));
    } else if (!holding->empty()) {
        m_parts.metrics.suppressed("mute_time_interval", alerts.size());
        alertlog::logMutedRoute(m_parts.host.trace(), m_parts.traits, "within mute", alerts.size());
        const auto change = m_changes.after(m_parts.config, names, now);
        auto outcome = endSkipped(reason::timeMuted,
            formatText(change ? I18n::tr("The time interval %1 mutes the route until %2.")
                          : I18n::tr("The time interval %1 mutes the route."),
                {*holding, mute_stage::changeText(change, now)}),
            alerts);
        outcome.end->interval = *holding;
        outcome.end->until = change;
        next(std::move(outcome));
    } else {
        next(goOn(std::move(alerts)));
    }
    return nullptr;
}

} // namespace halab::alertmanager
