#include "gui/views/topology/picture_legend.h"

#include "gui/kit/theme/theme.h"
#include "gui/views/topology/state_painting.h"
#include "gui/views/topology/topology_view.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QToolButton>

#include <algorithm>

namespace halab::app {

PictureLegend::PictureLegend(const TopologyView& picture, QWidget* parent)
    : QWidget(parent)
    , m_picture(picture)
    , m_replay(new QToolButton(this))
{
    setObjectName(QStringLiteral("legend"));
    setAccessibleName(tr("Legend of the picture"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    setMinimumSize(1, 1); // must not prevent the window from shrinking
    m_replay->setObjectName(QStringLiteral("replaySeconds"));
    m_replay->setText(tr("Replay the last 5 seconds"));
    m_replay->setToolTip(tr("The picture shows them again. The lab keeps running."));
    m_replay->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_replay->setProperty("kind", "bare");
    m_replay->setFocusPolicy(Qt::StrongFocus);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(8, 0, 8, 2);
    row->addStretch(1);
    row->addWidget(m_replay);
    connect(m_replay, &QToolButton::clicked, this, &PictureLegend::replayWanted);
    connect(&picture, &TopologyView::laidOut, this, &PictureLegend::refresh);
    connect(&Theme::instance(), &Theme::changed, this, &PictureLegend::applyTheme);
    parent->installEventFilter(this);
    applyTheme();
    hide();
}

void PictureLegend::setWanted(bool isWanted)
{
    constexpr int leastHeight = 30; // in font heights
    m_isWanted = isWanted;
    setVisible(isWanted && parentWidget()->height() >= leastHeight * Theme::letter() &&
        parentWidget()->width() >= sizeHint().width());
}

bool PictureLegend::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Resize)
        setWanted(m_isWanted);
    return QWidget::eventFilter(watched, event);
}

void PictureLegend::applyTheme()
{
    m_replay->setIcon(symbolIcon(Symbol::Undo, Theme::instance().colors().accentText));
    setWanted(m_isWanted);
}

void PictureLegend::refresh()
{
    QStringList meanings;
    for (const auto& sign : signs())
        meanings << sign.meaning;
    setAccessibleDescription(meanings.join(QStringLiteral(", ")));
    update();
}

std::vector<PictureLegend::Sign> PictureLegend::signs() const
{
    using lab::LinkLayer;
    std::vector<Sign> out;
    const auto& snapshot = m_picture.snapshot();
    const auto add = [&](LinkLayer layer, Glyph glyph, const QString& meaning) {
        if (snapshot && std::ranges::count(snapshot->links, layer, &lab::LinkView::layer) > 0)
            out.push_back({.glyph = glyph, .meaning = meaning});
    };
    add(LinkLayer::Scrape, Glyph::Scrape, tr("scrape"));
    add(LinkLayer::Write, Glyph::Samples, tr("remote write"));
    add(LinkLayer::Alert, Glyph::AlertFiring, tr("alert"));
    add(LinkLayer::Notification, Glyph::NotificationFiring, tr("notification"));
    add(LinkLayer::Gossip, Glyph::LogEntry, tr("log entry"));
    add(LinkLayer::Gossip, Glyph::Silence, tr("silence"));
    if (m_picture.state().parts.samples && m_picture.showsState())
        add(LinkLayer::Scrape, Glyph::ScrapeFailed, tr("failed scrape"));
    return out;
}

/// Paints as many entries as fit beside the button.
void PictureLegend::paintEvent(QPaintEvent* /*event*/)
{
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.fillRect(rect(), colors.canvas);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(Theme::font(0.92));
    const QFontMetricsF metrics(painter.font());
    const qreal em = Theme::letter(), middle = QRectF(m_replay->geometry()).center().y();
    const auto marks = m_picture.showsState() ? std::min(int(m_picture.state().servers.size()), 4) : 0;
    qreal x = em * 1.2;
    for (const auto& [glyph, meaning] : signs()) {
        const int shapes = glyph == Glyph::Scrape ? std::max(marks, 1) : 1;
        const qreal words = x + em * (shapes + 0.45), end = words + metrics.horizontalAdvance(meaning) + 1;
        if (end > m_replay->x())
            break;
        const QPointF at(x + em / 2, middle);
        if (glyph == Glyph::ScrapeFailed)
            drawSymbol(painter, {x, middle - em / 2, em, em}, Symbol::Cross, colors.alert);
        else if (glyph == Glyph::Scrape && marks > 0)
            for (int mark = 0; mark < marks; ++mark)
                drawServerMark(painter, at + QPointF(mark * em, 0), em * 0.66, mark);
        else
            drawGlyph(painter, at, glyph == Glyph::AlertFiring ? em * 0.8 : em * 1.1, glyph);
        painter.setPen(colors.muted);
        painter.drawText(QRectF(words, middle - em, end - words, 2 * em), Qt::AlignLeft | Qt::AlignVCenter, meaning);
        x = end + em * 1.3;
    }
}

} // namespace halab::app
