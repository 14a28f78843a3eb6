#include "gui/session/message_animator.h"

#include "host/vocabulary.h"
#include "gui/kit/widgets/text/display_text.h"
#include "tracking/event_fields.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>
#include <utility>

namespace halab::app {

namespace {

/// Where a message hangs that leaves during a pause.
constexpr qreal inTheMiddle = 0.5;
constexpr std::chrono::milliseconds againTime{1800};

struct GlyphText {
    Q_DECLARE_TR_FUNCTIONS(MessageAnimator)
};

MovingGlyph travelling(const Event& event, Glyph glyph, lab::LinkLayer layer, QString label = {})
{
    MovingGlyph moving;
    moving.label = std::move(label);
    moving.from = QString::fromStdString(event.node);
    moving.to = QString::fromStdString(field::to(event));
    moving.glyph = glyph;
    moving.layer = layer;
    return moving;
}

std::optional<MovingGlyph> gossipGlyph(const Event& event)
{
    const auto message = event.fieldText("message");
    if (message == "silence")
        return travelling(event, Glyph::Silence, lab::LinkLayer::Gossip, GlyphText::tr("silence"));
    if (message == "nflog")
        return travelling(event, Glyph::LogEntry, lab::LinkLayer::Gossip, GlyphText::tr("log entry"));
    if (message == "alive" || message == "dead" || message == "suspect" || message == "push_pull")
        return travelling(event, Glyph::Membership, lab::LinkLayer::Gossip);
    return std::nullopt; // probes are too many to be told apart
}

} // namespace

std::optional<MovingGlyph> MessageAnimator::glyphOf(const Event& event)
{
    using lab::LinkLayer;
    if (event.kind == kind::scrapeOk)
        return travelling(event, Glyph::Scrape, LinkLayer::Scrape);
    if (event.kind == kind::scrapeFailed)
        return travelling(event, Glyph::ScrapeFailed, LinkLayer::Scrape);
    if (event.kind == kind::remoteWrite)
        return travelling(event, Glyph::Samples, LinkLayer::Write);
    if (event.kind == kind::gossipSend)
        return gossipGlyph(event);
    if (event.kind == kind::alertPost) {
        const bool firing = field::firing(event) > 0;
        auto moving = travelling(event, firing ? Glyph::AlertFiring : Glyph::AlertResolved, LinkLayer::Alert);
        moving.label = firing ? sanitizeText(QString::fromStdString(field::alertName(event))) : GlyphText::tr("resolved");
        return moving;
    }
    if (event.kind == kind::notificationSend) {
        const bool firing = !field::isResolved(event);
        auto moving = travelling(event, firing ? Glyph::NotificationFiring : Glyph::NotificationResolved, LinkLayer::Notification);
        moving.label = firing ? GlyphText::tr("notification") : GlyphText::tr("resolved");
        return moving;
    }
    return std::nullopt;
}

MessageAnimator::Clock::duration MessageAnimator::travelTime(double speed)
{
    using Milliseconds = std::chrono::duration<double, std::milli>;
    constexpr double usual = 600, shortest = 250, longest = 2000;
    // Not in proportion: at a tenth of the speed nobody waits ten times as long for each message.
    const double wanted = usual / std::sqrt(std::max(speed, 0.01));
    return std::chrono::duration_cast<Clock::duration>(Milliseconds(std::clamp(wanted, shortest, longest)));
}

void MessageAnimator::add(const Event& event, Clock::time_point now, bool isNews)
{
    auto glyph = glyphOf(event);
    if (!glyph || glyph->to.isEmpty() || glyph->to == glyph->from)
        return;
    advance(now);
    for (auto flight = m_flights.rbegin(); flight != m_flights.rend() && now - flight->start < mergeTime; ++flight) {
        auto& other = flight->glyph;
        if (other.from == glyph->from && other.to == glyph->to && other.glyph == glyph->glyph && other.isNews == isNews
            && !other.isAgain) {
            ++other.count;
            flight->messages.push_back(event.id);
            return;
        }
    }
    if (m_flights.size() >= glyphsMax)
        return;
    glyph->isNews = isNews;
    glyph->isHeld = m_isHeld;
    m_flights.push_back({.glyph = std::move(*glyph), .messages = {event.id}, .start = now, .limit = m_isHeld ? inTheMiddle : 1});
}

void MessageAnimator::addAgain(const Event& event, Clock::time_point now)
{
    auto glyph = glyphOf(event);
    if (!glyph)
        return;
    advance(now);
    glyph->isAgain = true;
    m_flights.push_back({.glyph = std::move(*glyph), .messages = {}, .start = now});
}

void MessageAnimator::markNews(EventId message)
{
    for (auto& flight : m_flights)
        flight.glyph.isNews = flight.glyph.isNews || flight.carries(message);
}

bool MessageAnimator::isUnderWay(EventId message) const
{
    return std::any_of(m_flights.begin(), m_flights.end(), [message](const Flight& f) { return f.carries(message); });
}

void MessageAnimator::land(const std::function<bool(EventId message)>& hasLanded)
{
    std::erase_if(m_flights, [&](const Flight& flight) {
        return !flight.glyph.isAgain && std::ranges::all_of(flight.messages, hasLanded);
    });
}

void MessageAnimator::landFlightOf(EventId message)
{
    std::erase_if(m_flights, [message](const Flight& flight) { return flight.carries(message); });
}

void MessageAnimator::hold(qreal atLeast)
{
    m_isHeld = true;
    for (auto& flight : m_flights) {
        if (flight.glyph.isAgain)
            continue;
        flight.glyph.isHeld = true;
        flight.limit = std::max(flight.glyph.progress, atLeast);
    }
}

void MessageAnimator::goOn()
{
    m_isHeld = false;
    for (auto& flight : m_flights) {
        flight.glyph.isHeld = false;
        flight.limit = 1;
    }
}

void MessageAnimator::advance(Clock::time_point now)
{
    const auto share = std::chrono::duration<qreal>(now - m_now) / std::chrono::duration<qreal>(m_travelTime);
    const auto slowShare = std::chrono::duration<qreal>(now - m_now) / std::chrono::duration<qreal>(againTime);
    m_now = std::max(m_now, now);
    for (auto& flight : m_flights) {
        auto& progress = flight.glyph.progress;
        progress = std::max(progress, std::min(flight.limit, progress + (flight.glyph.isAgain ? slowShare : share)));
    }
    std::erase_if(m_flights, [](const Flight& flight) { return flight.glyph.progress >= 1; });
}

bool MessageAnimator::isMoving() const
{
    return std::any_of(m_flights.begin(), m_flights.end(), [](const Flight& f) { return f.glyph.progress < f.limit; });
}

std::vector<MovingGlyph> MessageAnimator::glyphs() const
{
    std::vector<MovingGlyph> glyphs;
    glyphs.reserve(m_flights.size());
    for (const auto& flight : m_flights)
        glyphs.push_back(flight.glyph);
    return glyphs;
}

} // namespace halab::app
