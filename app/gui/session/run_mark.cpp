#include "gui/session/run_mark.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/session/event_text.h"
#include "host/vocabulary.h"
#include "lab/words/timeline_block.h"
#include "tracking/event_fields.h"

#include <map>

namespace halab::app {

namespace {

using MarkKind = RunMark::Kind;

struct MarkStyle {
    MarkKind kind;
    RunMark::Icon icon;
    const char* colorName = "";
};

/// Returns the style of the timeline mark for each TimelineBlock::Kind that has one. Waiting periods and an
/// Alertmanager's send attempts get no mark; only their outcomes do.
const std::map<lab::TimelineBlock::Kind, MarkStyle>& markStyles()
{
    using enum lab::TimelineBlock::Kind;
    static const std::map<lab::TimelineBlock::Kind, MarkStyle> styles{
        {Stopped, {MarkKind::Fault, Symbol::Stop}},
        {Killed, {MarkKind::Fault, Symbol::Cross, "alert"}},
        {Paused, {MarkKind::Fault, Symbol::Pause}},
        {Started, {MarkKind::Fault, Symbol::Play, "ok"}},
        {Failed, {MarkKind::Fault, Symbol::Cross, "alert"}},
        {Changed, {MarkKind::Fault, Symbol::Reset}},
        {ClockSkewed, {MarkKind::Fault, Symbol::Clock}},
        {Link, {MarkKind::Fault, Symbol::TornLink, "alert"}},
        {LostPeer, {MarkKind::Fault, Glyph::Membership}},
        {Firing, {MarkKind::Alert, Glyph::AlertFiring}},
        {Resolved, {MarkKind::Alert, Glyph::AlertResolved}},
        {Silence, {MarkKind::Silence, Glyph::Silence}},
        {Received, {MarkKind::Notification, Glyph::NotificationFiring}},
        {NotSent, {MarkKind::Decision, Glyph::LogEntry}},
    };
    return styles;
}

RunMark::Icon runMarkIcon(const Event& event, const MarkStyle& style)
{
    if (style.kind == MarkKind::Notification && field::isResolved(event))
        return Glyph::NotificationResolved;
    if (style.kind == MarkKind::Decision && event.reason != reason::deduplicated)
        return Symbol::Cross;
    return style.icon;
}

} // namespace

std::optional<RunMark> runMarkOf(const Event& event)
{
    if (event.kind == kind::stepStarted)
        return RunMark{.event = event.id,
            .at = event.at,
            .icon = {},
            .colorName = {},
            .text = sanitizeLine(event.fieldText("step"))};
    const auto kind = lab::timelineKindOf(event);
    const auto found = kind ? markStyles().find(*kind) : markStyles().end();
    if (found == markStyles().end())
        return std::nullopt;
    return RunMark{.kind = found->second.kind,
        .event = event.id,
        .at = event.at,
        .icon = runMarkIcon(event, found->second),
        .colorName = QString::fromLatin1(found->second.colorName),
        .text = sanitizeLine(eventWithNode(event))};
}

void drawRunMark(QPainter& painter, const QPointF& at, qreal size, const RunMark& mark)
{
    if (const auto* glyph = std::get_if<Glyph>(&mark.icon))
        drawGlyph(painter, at, *glyph == Glyph::Membership ? size * 1.5 : size, *glyph);
    else if (const auto* symbol = std::get_if<Symbol>(&mark.icon))
        drawSymbol(painter, QRectF(at.x() - size * 0.6, at.y() - size * 0.6, size * 1.2, size * 1.2), *symbol,
            Theme::instance().meaning(mark.colorName));
}

} // namespace halab::app
