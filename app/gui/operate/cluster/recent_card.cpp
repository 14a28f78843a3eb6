#include "gui/operate/cluster/recent_card.h"

#include "gui/kit/platform/browser_texts.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QContextMenuEvent>
#include <QHBoxLayout>
#include <QMenu>
#include <QVBoxLayout>

namespace halab::app {

RecentCard::RecentCard(const RecentCluster& cluster, QWidget* parent)
    : QAbstractButton(parent)
    , m_cluster(cluster)
{
    setObjectName(QStringLiteral("recent:") + cluster.title);
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 10, 8, 10);
    column->setSpacing(3);
    const auto title = sanitizeLine(cluster.title);
    const auto when = relativeDateText(cluster.lastUsedAt, QDateTime::currentDateTime());
    const auto summary = sanitizeLine(cluster.summary);
    auto* header = new QHBoxLayout;
    m_title = new ElidedLabel(this);
    m_title->setText(title);
    auto* date = new QLabel(when, this);
    date->setProperty("role", "muted");
    header->addWidget(m_title, 1);
    header->addWidget(date);
    header->addSpacing(8);
    auto* summaryLabel = new ElidedLabel(this);
    summaryLabel->setText(summary);
    summaryLabel->setProperty("role", "muted");
    auto* footer = new QHBoxLayout;
    footer->setSpacing(6);
    QStringList chipTexts;
    const auto add = [&](int count, const QString& singular, const QString& plural, const char* colorName) {
        if (count <= 0)
            return;
        chipTexts << (count == 1 ? singular : plural.arg(count));
        footer->addWidget(makeChip(chipTexts.back(), colorName));
    };
    add(cluster.errors, tr("1 error"), tr("%1 errors"), "alert");
    add(cluster.warnings, tr("1 warning"), tr("%1 warnings"), "pending");
    add(cluster.hints, tr("1 hint"), tr("%1 hints"), "gossip");
    if (cluster.isLinted && chipTexts.isEmpty())
        add(1, tr("no findings"), {}, "ok");
    footer->addStretch(1);
    m_menuButton = makeIconButton(this, "recentMenu", tr("Actions for %1").arg(title), {});
    m_menuButton->setProperty("kind", "plain");
    footer->addWidget(m_menuButton);
    column->addLayout(header);
    column->addWidget(summaryLabel);
    column->addLayout(footer);
    for (auto* label : findChildren<QLabel*>())
        label->setAttribute(Qt::WA_TransparentForMouseEvents); // the entire card is one button
    setToolTip(adaptTextForPlatform(sanitizeText(cluster.paths.join(u'\n'))));
    setAccessibleName((QStringList{title, summary, when} + chipTexts).join(QStringLiteral(", ")));
    connect(m_menuButton, &QToolButton::clicked, this,
        [this] { openMenu(m_menuButton->mapToGlobal(QPoint(0, m_menuButton->height()))); });
    connect(&Theme::instance(), &Theme::changed, this, &RecentCard::applyTheme);
    applyTheme();
}

QLabel* RecentCard::makeChip(const QString& text, const char* colorName)
{
    auto* chip = new QLabel(text, this);
    chip->setProperty("meaning", QString::fromLatin1(colorName));
    m_severityChips << chip;
    return chip;
}

void RecentCard::openMenu(const QPoint& globalPosition)
{
    auto* menu = new QMenu(this);
    menu->setObjectName(QStringLiteral("recentCardMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    connect(menu->addAction(tr("&Remove from this list")), &QAction::triggered, this, &RecentCard::removeRequested);
    menu->popup(globalPosition);
}

void RecentCard::contextMenuEvent(QContextMenuEvent* event) { openMenu(event->globalPos()); }

void RecentCard::applyTheme()
{
    const auto& theme = Theme::instance();
    m_title->setFont(Theme::font(1.0, QFont::DemiBold));
    m_menuButton->setIcon(symbolIcon(Symbol::More, theme.colors().muted));
    for (auto* chip : m_severityChips) {
        const auto color = theme.meaning(chip->property("meaning").toString());
        const auto background = theme.soft(color);
        chip->setFont(Theme::font(11.0 / 13, QFont::DemiBold));
        chip->setStyleSheet(QStringLiteral("color:%1; background:%2; border-radius:5px; padding:2px 7px;")
                                .arg(theme.readable(color, background).name(), background.name()));
    }
    update();
}

void RecentCard::paintEvent(QPaintEvent* /*event*/)
{
    constexpr qreal radius = 12;
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const qreal lineWidth = hasFocus() ? 2 : 1;
    painter.setPen(QPen(hasFocus() ? colors.accent : underMouse() ? colors.muted : colors.hairline, lineWidth));
    painter.setBrush(colors.panel);
    painter.drawRoundedRect(
        QRectF(rect()).adjusted(lineWidth / 2, lineWidth / 2, -lineWidth / 2, -lineWidth / 2), radius, radius);
}

} // namespace halab::app
