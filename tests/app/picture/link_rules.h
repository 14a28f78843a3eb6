#pragma once

// The rules for the links of the topology view: when a link may have a colour, and what its labels may touch.

#include "cluster/picture/figures.h"
#include "gui/views/topology/figure_painting.h"
#include "gui/views/topology/topology_view.h"
#include "host/vocabulary.h"

#include <QStringList>

#include <map>
#include <tuple>
#include <vector>

namespace halab::test {

/// Compares the colours of the links with what the receiving nodes have written to the trace.
class LinkColorRule {
public:
    void add(const Event& event)
    {
        using enum lab::LinkLayer;
        const auto from = event.fieldText("from"), to = event.fieldText("to");
        if (event.kind == kind::alertReceived || event.kind == kind::requestForwarded)
            m_arrivals[{from, event.node, Alert}].push_back(event.at);
        else if (event.kind == kind::notificationReceived)
            m_arrivals[{from, event.node, Notification}].push_back(event.at);
        else if (event.kind == kind::gossipReceive)
            m_arrivals[{std::min(from, event.node), std::max(from, event.node), Gossip}].push_back(event.at);
        else if (event.kind == kind::alertPostFailed)
            m_failures[{event.node, to, Alert}].push_back(event.at);
        else if (event.kind == kind::notificationFailed)
            m_failures[{event.node, to, Notification}].push_back(event.at);
        else if (event.kind == kind::nodeStarted)
            m_starts[event.node].push_back(event.at);
    }

    /// Returns the links of `view` whose colours the trace contradicts.
    QStringList findProblems(const app::TopologyView& view)
    {
        QStringList out;
        for (const auto& link : view.plan().links) {
            if (linkVisibility(view.plan(), link, view.focus()) != lab::picture::LinkVisibility::Separate || link.cut)
                continue;
            lab::picture::Figures figures;
            addLine(view.scene(), link, view.focus(), figures);
            const bool isColored = !figures.empty() && isTrafficColor(figures.back().color);
            m_coloredCount += int(isColored);
            const auto* problem = isColored ? findReasonForNoColor(view, link) : findReasonForColor(view, link);
            if (problem)
                out << QString("%1 to %2: %3").arg(link.from.c_str(), link.to.c_str(), problem);
        }
        return out;
    }

    int coloredCount() const { return m_coloredCount; }

private:
    using LinkKey = std::tuple<std::string, std::string, lab::LinkLayer>;

    static bool isTrafficColor(lab::picture::DiagramColor color)
    {
        using enum lab::picture::DiagramColor;
        return color == Alert || color == Ok || color == Gossip || color == Notification;
    }

    static Time latest(const std::vector<Time>& times, Time now)
    {
        const auto after = std::ranges::upper_bound(times, now);
        return after == times.begin() ? zeroTime : *std::prev(after);
    }

    static bool areEndsRunning(const app::TopologyView& view, const lab::LinkView& link)
    {
        using enum lab::NodeState;
        return std::ranges::none_of(std::array{link.from, link.to}, [&](const std::string& name) {
            const auto state = view.plan().cardOf(name)->state;
            return state == Stopped || state == Killed || state == Failed || state == Paused;
        });
    }

    Time findLastArrival(const lab::LinkView& link, Time now)
    {
        const bool isReversed = link.layer == lab::LinkLayer::Gossip && link.to < link.from;
        return latest(
            m_arrivals[{isReversed ? link.to : link.from, isReversed ? link.from : link.to, link.layer}], now);
    }

    const char* findReasonForNoColor(const app::TopologyView& view, const lab::LinkView& link)
    {
        constexpr std::chrono::seconds resendIntervalMax{75}, gossipIntervalMax{15};
        const Time now = view.snapshot()->now, arrival = findLastArrival(link, now);
        if (!areEndsRunning(view, link))
            return "coloured, but one end does not run";
        if (arrival < std::max(latest(m_starts[link.from], now), latest(m_starts[link.to], now)))
            return "coloured, but nothing has arrived since the start";
        if (arrival < latest(m_failures[{link.from, link.to, link.layer}], now))
            return "coloured, but the last attempt has failed";
        const bool isFed = view.plan().cardOf(link.from)->kind != lab::NodeKind::Balancer ||
            std::ranges::any_of(view.plan().links, [&](const lab::LinkView& other) {
                return other.to == link.from && other.layer == link.layer && areEndsRunning(view, other);
            });
        if (!isFed)
            return "coloured, but nobody uses the balancer";
        const bool isOld = link.layer == lab::LinkLayer::Notification
            ? now - arrival > std::chrono::seconds{6} && !view.focus().senders.contains(link.to)
            : now - arrival > (link.layer == lab::LinkLayer::Alert ? resendIntervalMax : gossipIntervalMax);
        return isOld ? "coloured, but nothing has arrived for long" : nullptr;
    }

    /// Keeps the rule from being met by a picture without colours.
    const char* findReasonForColor(const app::TopologyView& view, const lab::LinkView& link)
    {
        const Time now = view.snapshot()->now, arrival = findLastArrival(link, now);
        const auto& sender = *view.plan().cardOf(link.from);
        const bool isArriving = !isZero(arrival) && now - arrival < std::chrono::seconds{3} &&
            arrival > std::max(sender.stateSince, view.plan().cardOf(link.to)->stateSince) &&
            arrival > latest(m_failures[{link.from, link.to, link.layer}], now);
        return link.layer == lab::LinkLayer::Alert && sender.alertsFiring > 0 && link.deadEnd.empty() && isArriving &&
                areEndsRunning(view, link)
            ? "grey, but firing alerts arrive"
            : nullptr;
    }

    std::map<LinkKey, std::vector<Time>> m_arrivals, m_failures;
    std::map<std::string, std::vector<Time>> m_starts;
    int m_coloredCount = 0;
};

/// Returns the labels of `view` that touch a line between other cards. The view must have been painted.
inline QStringList findMisplacedLinkLabels(const app::TopologyView& view)
{
    QStringList out;
    const auto check = [&](const QRectF& box, const QString& text, const lab::LinkView& own) {
        for (const auto& link : view.plan().links) {
            lab::picture::Figures figures;
            if (linkVisibility(view.plan(), link, view.focus()) == lab::picture::LinkVisibility::Separate)
                addLine(view.scene(), link, view.focus(), figures);
            if (figures.empty() || std::minmax(link.from, link.to) == std::minmax(own.from, own.to))
                continue;
            const auto& points = figures.back().points;
            for (std::size_t i = 1; i < points.size(); ++i) {
                QPainterPath segment(app::toQPointF(points[i - 1]));
                segment.lineTo(app::toQPointF(points[i]));
                if (!box.isEmpty() && segment.intersects(box))
                    out << QString("“%1” touches the link from %2 to %3").arg(text, link.from.c_str(), link.to.c_str());
            }
        }
    };
    for (const auto& placed : view.linkNotes())
        check(placed.box, placed.text, view.lineOf({.from = placed.note.from, .to = placed.note.to}));
    for (const auto& label : view.linkLabels()) {
        const auto ends = QString("%1 to %2").arg(label.link.from.c_str(), label.link.to.c_str());
        check(label.placement.textBox, "the text of the fault from " + ends, label.link);
        check(label.placement.marker, "the sign of the fault from " + ends, label.link);
    }
    out.removeDuplicates();
    return out;
}

} // namespace halab::test
