#include "gui/views/topology/topology_legend.h"

#include "gui/kit/theme/theme.h"
#include "gui/views/topology/state_painting.h"
#include "gui/views/topology/topology_view.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QToolButton>

#include <algorithm>

namespace halab::app {

TopologyLegend::TopologyLegend(const TopologyView& topologyView, QWidget* parent)
    : QWidget(parent)
    , m_topologyView(topologyView)
    , m_replayButton(new QToolButton(this))
{
    setObjectName(QStringLiteral("legend"));
    setAccessibleName(tr("Legend of the topology"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    setMinimumSize(1, 1); // must not prevent the window from shrinking
    m_replayButton->setObjectName(QStringLiteral("replaySeconds"));
    m_replayButton->setText(tr("Replay the last action"));
    m_replayButton->setToolTip(tr("The topology shows its effects again. The lab keeps running."));
    m_replayButton->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_replayButton->setProperty("kind", "bare");
    m_replayButton->setFocusPolicy(Qt::StrongFocus);
    auto policy = m_replayButton->sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    m_replayButton->setSizePolicy(policy);
    m_replayButton->hide();
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(8, 0, 8, 2);
    row->addStretch(1);
    row->addWidget(m_replayButton);
    connect(m_replayButton, &QToolButton::clicked, this, &TopologyLegend::replayRequested);
    connect(&topologyView, &TopologyView::laidOut, this, &TopologyLegend::refresh);
    connect(&Theme::instance(), &Theme::changed, this, &TopologyLegend::applyTheme);
    parent->installEventFilter(this);
    applyTheme();
    hide();
}

void TopologyLegend::setVisibleIfFits(bool visible)
{
    constexpr int parentHeightMin = 30; // in font heights
    m_isVisibleIfFits = visible;
    setVisible(visible && parentWidget()->height() >= parentHeightMin * Theme::letter() &&
        parentWidget()->width() >= sizeHint().width());
}

void TopologyLegend::setBlank(bool isBlank)
{
    m_isBlank = isBlank;
    setReplayOffered(m_isReplayOffered);
    refresh();
}

void TopologyLegend::setReplayOffered(bool isOffered)
{
    m_isReplayOffered = isOffered;
    m_replayButton->setVisible(isOffered && !m_isBlank);
}

bool TopologyLegend::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Resize)
        setVisibleIfFits(m_isVisibleIfFits);
    return QWidget::eventFilter(watched, event);
}

void TopologyLegend::applyTheme()
{
    m_replayButton->setIcon(symbolIcon(Symbol::Undo, Theme::instance().colors().accentText));
    setVisibleIfFits(m_isVisibleIfFits);
}

void TopologyLegend::refresh()
{
    QStringList labels;
    for (const auto& entry : entries())
        labels << entry.label;
    setAccessibleDescription(labels.join(QStringLiteral(", ")));
    update();
}

std::vector<TopologyLegend::Entry> TopologyLegend::entries() const
{
    using lab::LinkLayer;
    std::vector<Entry> out;
    const auto& snapshot = m_topologyView.snapshot();
    const auto add = [&](LinkLayer layer, Glyph glyph, const QString& label) {
        if (snapshot && !m_isBlank && std::ranges::contains(snapshot->links, layer, &lab::LinkView::layer))
            out.push_back({.glyph = glyph, .label = label});
    };
    add(LinkLayer::Scrape, Glyph::Scrape, tr("scrape"));
    add(LinkLayer::Write, Glyph::Samples, tr("remote write"));
    add(LinkLayer::Alert, Glyph::AlertFiring, tr("alert"));
    add(LinkLayer::Alert, Glyph::AlertResolved, tr("resolved", "an alert"));
    add(LinkLayer::Notification, Glyph::NotificationFiring, tr("notification"));
    add(LinkLayer::Gossip, Glyph::LogEntry, tr("log entry"));
    add(LinkLayer::Gossip, Glyph::Silence, tr("silence"));
    if (m_topologyView.state().parts.samples && m_topologyView.showsState())
        add(LinkLayer::Scrape, Glyph::ScrapeFailed, tr("failed scrape"));
    return out;
}

/// Paints as many legend entries as fit to the left of the replay button.
void TopologyLegend::paintEvent(QPaintEvent* /*event*/)
{
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.fillRect(rect(), colors.canvas);
    if (m_isBlank)
        return;
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(Theme::font(0.92));
    const QFontMetricsF metrics(painter.font());
    const qreal em = Theme::letter(), middle = QRectF(m_replayButton->geometry()).center().y();
    const auto serverMarkCount =
        m_topologyView.showsState() ? std::min(int(m_topologyView.state().servers.size()), 4) : 0;
    qreal x = em * 1.2;
    for (const auto& [glyph, label] : entries()) {
        const int symbolCount = glyph == Glyph::Scrape ? std::max(serverMarkCount, 1) : 1;
        const qreal labelX = x + em * (symbolCount + 0.45), end = labelX + metrics.horizontalAdvance(label) + 1;
        if (end > m_replayButton->x())
            break;
        const QPointF at(x + em / 2, middle);
        if (glyph == Glyph::ScrapeFailed)
            drawSymbol(painter, {x, middle - em / 2, em, em}, Symbol::Cross, colors.alert);
        else if (glyph == Glyph::Scrape && serverMarkCount > 0)
            for (int mark = 0; mark < serverMarkCount; ++mark)
                drawServerMark(painter, at + QPointF(mark * em, 0), em * 0.66, mark);
        else
            drawGlyph(
                painter, at, glyph == Glyph::AlertFiring || glyph == Glyph::AlertResolved ? em * 0.8 : em * 1.1, glyph);
        painter.setPen(colors.muted);
        painter.drawText(QRectF(labelX, middle - em, end - labelX, 2 * em), Qt::AlignLeft | Qt::AlignVCenter, label);
        x = end + em * 1.3;
    }
    const auto hasStrip = [](const auto& entry) { return entry.second.strip.has_value(); };
    if (const auto text = tr("// time left out"); std::ranges::any_of(m_topologyView.state().cards, hasStrip) &&
        x + metrics.horizontalAdvance(text) < m_replayButton->x())
        painter.drawText(QRectF(x, middle - em, m_replayButton->x() - x, 2 * em), Qt::AlignVCenter, text);
}

} // namespace halab::app
