#include "gui/learn/guide/pager_card.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "lab/words/incident_words.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace {

// In units of Theme::letter().
constexpr qreal pagerHeight = 12.5, pagerMinWidth = 9, pagerGlowWidth = 0.45, pagerMessageHeight = 2.7;

} // namespace

PagerCard::PagerCard(QWidget* parent)
    : QWidget(parent)
    , m_ringing(this)
{
    constexpr int ringingMs = 2500;
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_ringing.setDuration(ringingMs);
    m_ringing.setStartValue(1.0);
    m_ringing.setEndValue(0.0);
    connect(&m_ringing, &QVariantAnimation::valueChanged, this, [this] { update(); });
    connect(&Theme::instance(), &Theme::changed, this, [this] { updateGeometry(); });
}

void PagerCard::showOutage(const QString& caption, const lab::OutageRecord& outage, bool isLit)
{
    if (caption == m_caption && outage.messages == m_outage.messages && isLit == m_isLit)
        return;
    m_caption = caption;
    m_outage = outage;
    m_isLit = isLit;
    setAccessibleName(tr("Pager"));
    setAccessibleDescription(caption + QStringLiteral(": ") + sanitizeLine(lab::describePages(outage)));
    update();
}

void PagerCard::ring()
{
    m_ringing.stop();
    m_ringing.start();
}

QSize PagerCard::sizeHint() const { return {int(pagerMinWidth * Theme::letter()), int(pagerHeight * Theme::letter())}; }

void PagerCard::paintEvent(QPaintEvent* /*event*/)
{
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const qreal em = Theme::letter(), glow = pagerGlowWidth * em;
    const qreal ringing = m_ringing.state() == QAbstractAnimation::Running ? m_ringing.currentValue().toReal() : 0;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const QColor fill = m_isLit ? theme.soft(colors.notification) : colors.window;
    painter.setPen(Qt::NoPen);
    painter.setBrush(Theme::mix(colors.notification, fill, ringing));
    if (m_isLit)
        painter.drawRoundedRect(QRectF(rect()), 2 * em, 2 * em);
    if (constexpr qreal shakes = 70; !theme.accessibility().lessMotion)
        painter.translate(std::sin(ringing * shakes) * glow * ringing, 0);
    const qreal border = 0.35 * em, inset = glow + border / 2;
    const QRectF body = QRectF(rect()).adjusted(inset, inset, -inset, -inset);
    painter.setPen(QPen(colors.text, border));
    painter.setBrush(fill);
    painter.drawRoundedRect(body, 1.4 * em, 1.4 * em);

    QRectF area = body.adjusted(0.45 * em, 0.5 * em, -0.45 * em, -0.5 * em);
    const auto drawLine = [&](const QString& text, const QFont& font, const QColor& color) {
        painter.setFont(font);
        painter.setPen(theme.readable(color, fill));
        const auto metrics = painter.fontMetrics();
        painter.drawText(
            area, Qt::AlignHCenter | Qt::AlignTop, metrics.elidedText(text, Qt::ElideRight, int(area.width())));
        area.setTop(area.top() + metrics.height());
    };
    drawLine(m_caption, Theme::font(), colors.muted);
    drawLine(sanitizeLine(lab::describePageCount(m_outage)), Theme::font(1.7, QFont::Bold),
        m_isLit ? colors.notification : colors.text);
    paintMessages(painter, area);
}

/// Draws the first messages that fit. The pages come before their “resolved”.
void PagerCard::paintMessages(QPainter& painter, QRectF area) const
{
    const auto& colors = Theme::instance().colors();
    const qreal em = Theme::letter(), height = pagerMessageHeight * em, gap = 0.2 * em;
    const auto& messages = m_outage.messages;
    const auto count = std::min(messages.size(), std::size_t(std::max(0.0, area.height() / (height + gap))));
    for (std::size_t i = 0; i < count; ++i) {
        const QRectF box(area.left(), area.top() + gap, area.width(), height);
        area.setTop(box.bottom());
        painter.setPen(colors.hairline);
        painter.setBrush(colors.panel);
        painter.drawRoundedRect(box, em / 2, em / 2);
        const QRectF text = box.adjusted(0.3 * em, 0.15 * em, -0.1 * em, -0.15 * em);
        const auto draw = [&](const std::string& line, QFont::Weight weight, Qt::Alignment alignment) {
            painter.setFont(Theme::font(0.9, weight));
            painter.drawText(text, int(alignment),
                painter.fontMetrics().elidedText(sanitizeLine(line), Qt::ElideRight, int(text.width())));
        };
        painter.setPen(colors.text);
        draw(messages[i].alertName, QFont::DemiBold, Qt::AlignTop);
        draw(lab::describePagerMessage(messages[i]), QFont::Normal, Qt::AlignBottom);
    }
}

} // namespace halab::app
